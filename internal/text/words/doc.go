// Package words normalizes text and finds listed words in it. Rules use it for matching, the review queue for
// highlighting, and search for tokenizing. Package letters removes deliberate disguises beforehand.
//
// Folding ([Folder]) removes differences that come only from how text was typed: letter case, compatibility forms,
// invisible characters, strokes through letters, optional vowel points, and typographic apostrophes and hyphens. Word
// boundaries ([List]) depend on the script: Chinese has no spaces between words, and Korean words are followed by
// particles.
//
// Folding also merges letters that differ between keyboards, such as Arabic and Persian yeh. Some merged letters can
// still make different words (Turkish sık and sik). Search ignores that. For lists, [Folded] records such traits, and a
// match must agree in them. An entry that has only punctuation keeps its form in the same way: ！ does not match "!".
//
// A [Finder] searches a short list with an automaton, and a long one with a sorted [Index], which finders can share.
//
// Past decisions must remain replayable, so each revision of the folding and matching algorithm is identified by a
// [Version] and never changes.
package words
