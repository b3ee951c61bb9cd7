# Definition of the .deb package. build.sh runs nfpm in its staging directory.
name: ticketing
arch: ${ARCH}
version: ${DEB_VERSION}
version_schema: none
section: net
maintainer: The maintainers of ticketing <maintainers@ticketing.invalid>
description: |
  discussion and moderation server with WebAssembly rules
  A self-hosted server for posts, comments and support tickets. Hot-swappable
  WebAssembly plugins moderate new content, and moderators review held content.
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
  - src: node.yaml # for postinst, because minimal systems do not install /usr/share/doc
    dst: /usr/share/ticketing/node.yaml
  - src: node.yaml
    dst: /usr/share/doc/ticketing/node.yaml
scripts:
  postinstall: ../postinst.sh
  preremove: ../prerm.sh
  postremove: ../postrm.sh
