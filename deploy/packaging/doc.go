// Package packaging contains the scripts and inputs of "make release" and "make package". release.sh calls one script
// for each kind of artifact. All of them take their version from version.sh, and those that contain the binary take
// its notices from notices.sh.
package packaging
