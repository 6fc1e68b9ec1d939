# The package is a Hugo module: the site goes to /etcdscope/. The shortcode also reads guide/ as assets.
module:
  mounts:
    - source: layouts
      target: layouts
    - source: static/etcdscope/guide
      target: assets/etcdscope/guide
    - source: static/etcdscope/guide
      target: static/etcdscope/guide
    - source: static/etcdscope/assets
      target: static/etcdscope/assets
    - source: static/etcdscope/index.html
      target: static/etcdscope/index.html
    - source: static/etcdscope/etcd-scope.js
      target: static/etcdscope/etcd-scope.js
    - source: static/etcdscope/favicon.svg
      target: static/etcdscope/favicon.svg
    - source: static/etcdscope/licences.txt
      target: static/etcdscope/licences.txt
