/** Shell scripts, each with the output that real bash and the GNU tools produce. */
export const SHELL_TEST_CASES: readonly (readonly [script: string, output: string])[] = [
  [`for i in 1 2; do echo $i; done 2>&1 | wc -l; for i in 1; do echo $i; done >/dev/null`, '2\n'],
  [`printf '[%s]' a"b c"'d e' f\\ g "" '' "\\$x \\" \\n" # no word`, '[ab cd e][f g][][][$x " \\n]'],
  [
    `A="x  y"; E=; printf '[%s]' $A "$A" p$A"q" $E "$E" \${A}z \${NONE:-other way} $ a#b`,
    '[x][y][x  y][px][yq][][x][yz][other][way][$][a#b]',
  ],
  [`A=1 B=2; export C=$A$B D="$(echo 3  4)"; echo "$C $D" \`echo 5\` $((16*1024-A+2))`, '12 3 4 5 16385\n'],
  [`echo one \\\n  two | \n cut -d' ' -f2`, 'two\n'],
  [`false && echo no || echo yes; true || echo no && echo yes; false; echo $?`, 'yes\nyes\n1\n'],
  [`for i in {1..3} $(seq 4 5); do\n echo -n $i\ndone; while true; do echo once; break; done`, '12345once\n'],
  [`A=1; cat <<EOF | grep -c .\n$A\n\n"x"\nEOF\ncat <<'END'\n$A\nEND\ncat <<< "$A"`, '2\n$A\n1\n'],
  [`echo '{"a":12,"revision":34}' | egrep -o '"revision":[0-9]*' | egrep -o '[0-9].*'`, '34\n'],
  [
    `printf 'a+b\\nAB\\nc|d\\n' | grep -i 'a+\\|^ab'; echo x | grep y || echo none; echo a.b | grep -Fv a.`,
    'a+b\nAB\nnone\n',
  ],
  [
    `echo a,b,c,d | cut -d, -f1,3-; echo 'x  y z' | awk '{print $2}'; seq 5 | head -3 | tail -n 2 | wc -l`,
    'a,c,d\ny\n2\n',
  ],
  [
    `A=$(false) || echo failed; A=$(true) && echo fine; false; B=1 && echo set; [ "" ] || echo empty`,
    'failed\nfine\nset\nempty\n',
  ],
  [`echo a | grep -c b || echo none; cat <<EOF\n{"a":"x\\"y\\$"}\nEOF`, '0\nnone\n{"a":"x\\"y$"}\n'],
  [`echo -n föö | base64; echo Zm9v | base64 -d; echo -e 'a\\tb' >/dev/null 2>&1`, 'ZsO2w7Y=\nfoo'],
]
