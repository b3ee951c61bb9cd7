// Package packaging holds what make package makes of the program: build.sh fills a directory, and nfpm makes the .deb of it.
package packaging
