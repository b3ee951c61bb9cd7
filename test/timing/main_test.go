package main

import (
	"strings"
	"testing"
)

func TestReport(t *testing.T) {
	const events = `
{"Action":"build-output","Output":"c.go:1: syntax error\n"}
{"Action":"output","Package":"a","Test":"TestBad","Output":"=== RUN   TestBad\n"}
{"Action":"output","Package":"a","Test":"TestBad","Output":"    wrong\n"}
{"Action":"output","Package":"a","Test":"TestGood","Output":"    a log line\n"}
{"Action":"pass","Package":"a","Test":"TestGood/part","Elapsed":1}
{"Action":"pass","Package":"a","Test":"TestGood","Elapsed":2}
{"Action":"output","Package":"a","Test":"TestBad","Output":"--- FAIL: TestBad (3.00s)\n"}
{"Action":"fail","Package":"a","Test":"TestBad","Elapsed":3}
{"Action":"skip","Package":"a","Test":"TestSkipped"}
{"Action":"output","Package":"b","Output":"PASS\n"}
{"Action":"output","Package":"a","Test":"TestHangs","Output":"panic: test timed out\n"}
{"Action":"output","Package":"b","Output":"ok b\n"}
{"Action":"pass","Package":"b","Elapsed":4}
{"Action":"output","Package":"a","Output":"FAIL a\n"}
{"Action":"fail","Package":"a","Elapsed":5}`
	var out, times strings.Builder
	if err := report(strings.NewReader(events), &out, &times); err != nil {
		t.Fatal(err)
	}
	want := "c.go:1: syntax error\nok b\n--- FAIL: TestBad (3.00s)\n    wrong\npanic: test timed out\nFAIL a\n"
	if out.String() != want {
		t.Errorf("output:\n%s\nwant:\n%s", &out, want)
	}
	want = "2.0 test a TestGood\n3.0 test a TestBad\n4.0 package b\n5.0 package a\n"
	if times.String() != want {
		t.Errorf("times:\n%s\nwant:\n%s", &times, want)
	}
}
