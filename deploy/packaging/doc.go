// Package packaging contains the inputs of "make package": build.sh stages the files in a directory, and nfpm builds
// the .deb from it.
package packaging
