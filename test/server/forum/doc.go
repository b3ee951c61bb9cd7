// Package forum tests topics, quotes, likes, images, search, feeds and the comment widget against an in-process server.
package forum
