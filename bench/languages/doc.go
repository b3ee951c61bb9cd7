// Package languages compares the plugin languages. Its testdata has the same rule in each of them: the template's word
// search, which runs in the host, and a loop in the plugin that counts capitals. Each directory replaces the source of
// a new plugin.
//
// BenchmarkLanguage measures module size and cost per comment. BenchmarkGoLive in test/cluster measures deployment.
package languages
