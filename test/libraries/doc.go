// Package libraries tests that real libraries work in plugins, with the templates' settings and the default limits.
package libraries
