# GitLab: copy this job into .gitlab-ci.yml.
# The project has installed zablab, as docs/install.md describes.
# Four machines share the files in stories/, and each searches them for five minutes.
zookeeper:
  image: node:22
  parallel: 4
  script:
    - npm ci
    - >
      npx --no-install zablab check stories --no-built-in --shard $CI_NODE_INDEX/$CI_NODE_TOTAL
      --fuzz 5m --seed $CI_PIPELINE_ID --junit zablab.xml
  artifacts:
    when: always
    reports: { junit: zablab.xml }
    paths: [zablab-failures]
