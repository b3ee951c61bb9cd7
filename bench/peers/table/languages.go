package main

import (
	"fmt"
	"io"
)

// writeLanguages prints the results of bench/languages, if there are any.
func writeLanguages(w io.Writer, r results) {
	rules := []row{{"search", "A word search in each language"}, {"loop", "The same, and a loop over the text"}}
	for _, rule := range rules {
		prefix := "BenchmarkLanguage/" + rule.benchmark + "/"
		rows := sorted([]row{{prefix + "c", "C"}, {prefix + "rust", "Rust"}, {prefix + "go", "Go"},
			{prefix + "assemblyscript", "AssemblyScript"}, {prefix + "javascript", "JavaScript"}}, r)
		if len(rows) == 0 {
			continue
		}
		fmt.Fprintf(w, "\n%s\n\n| | module, bytes | fuel | CPU, ns | ÷ C |\n|---|---|---|---|---|\n", rule.what)
		for _, row := range rows {
			u := r[row.benchmark]
			fmt.Fprintf(w, "| %s | %.0f | %.0f | %s | %s |\n", row.what, median(u["module-bytes"]), median(u["fuel/op"]),
				short(median(r.times(row.benchmark))), r.ratio(row.benchmark, prefix+"c"))
		}
	}
}
