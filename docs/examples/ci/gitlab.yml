# GitLab: copy this job into .gitlab-ci.yml.
# The project has installed zablab, as docs/guides/install.md describes.
# Four machines share the files in stories/, and each searches them for five minutes.
# With --accept all, the known bugs of ZooKeeper are listed, and do not fail the job.
zookeeper:
  image: node:26
  parallel: 4
  script:
    - npm ci
    - >
      npx --no-install zablab check stories --shard $CI_NODE_INDEX/$CI_NODE_TOTAL
      --fuzz 5m --accept all --seed $CI_PIPELINE_ID --junit zablab.xml
  artifacts:
    when: always
    reports: { junit: zablab.xml }
    paths: [zablab-failures]

# These commands only inform by default. With --strict, they fail the job for a problem, or if nothing was checked.
zookeeper-configuration:
  image: node:26
  rules:
    - exists: [zoo.cfg]
  script:
    - npm ci
    - npx --no-install zablab diagnose zoo.cfg --strict && npx --no-install zablab measure zoo.cfg --strict
    # For client code in any language, give the command of its tests:
    # - npx --no-install zablab fuzz --exec "pytest test_lock.py" --strict --junit exec.xml
