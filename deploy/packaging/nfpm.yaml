# The .deb. build.sh calls nfpm in the directory that it has filled.
name: ticketing
arch: ${ARCH}
version: ${VERSION}
section: net
maintainer: The maintainers of ticketing <maintainers@ticketing.invalid>
description: |
  discussion backend with moderation rules in WebAssembly
  People sign up, post, comment and open tickets; rules that are swapped while
  the server runs decide what is shown, and people decide the rest.
license: Apache-2.0
depends: [passwd]
recommends: [ca-certificates]
contents:
  - src: ticketing
    dst: /usr/bin/ticketing
  - src: ticketing.service
    dst: /usr/lib/systemd/system/ticketing.service
  - src: completions/bash
    dst: /usr/share/bash-completion/completions/ticketing
  - src: completions/zsh
    dst: /usr/share/zsh/vendor-completions/_ticketing
  - src: completions/fish
    dst: /usr/share/fish/vendor_completions.d/ticketing.fish
  - src: COPYRIGHT
    dst: /usr/share/doc/ticketing/copyright
  - src: licences
    dst: /usr/share/doc/ticketing/licences
    type: tree
  - src: node.yaml
    dst: /usr/share/doc/ticketing/node.yaml
scripts:
  postinstall: ../postinst.sh
  preremove: ../prerm.sh
