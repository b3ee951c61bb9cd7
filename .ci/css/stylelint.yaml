extends: stylelint-config-standard
reportNeedlessDisables: true
