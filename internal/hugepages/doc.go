// Package hugepages moves the Go heap to transparent huge pages. A busy server touches far more pages of 4 KiB than
// the TLB holds, and a miss is especially slow in a virtual machine.
//
// The package acts only on Linux 6.1 or later, and only if transparent huge pages are in the mode "madvise". In the
// mode "always" the kernel does the same by itself, and "never" is the operator's choice, as is GODEBUG=disablethp=1.
package hugepages
