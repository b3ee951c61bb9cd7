// Package words says when two texts are the same to a reader, and finds listed words in a text. Rules look for words
// by it, the queue marks them, and search cuts texts into them; nothing else in the program folds texts.
//
// Folding ([Folder]) makes one of what differs only in how it was typed: letter case, compatibility forms, characters
// that nobody sees, strokes through letters, vowel points that writers may leave out, and the apostrophes and hyphens
// of phones. Where a word ends ([List]) depends on its script: there are no spaces between Chinese words, and Korean
// ones are followed by particles.
//
// Folding also merges letters that differ between keyboards, such as Arabic and Persian yeh. Some merged letters can
// still make different words (Turkish sık and sik). Search ignores that. For lists, [Folded] records such traits, and a
// match must agree in them.
//
// What decisions were made by has to stay as it was, so that they can be made again: a [Version] names the way of
// folding and of finding words.
package words
