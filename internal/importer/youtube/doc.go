// Package youtube reads the comment files of the YouTube Spam Collection. There is one UTF-8 CSV file per video, with
// the columns COMMENT_ID, AUTHOR, DATE, CONTENT and CLASS (1 is spam). The text is raw page content, including HTML
// entities, tags and byte order marks.
//
// A malformed row is reported with its line number, and reading continues with the next row.
//
// A row without a date takes the time of the previous dated row. Rows before the first dated row take that row's time,
// and if the file has no dates, all rows take [NoDate]. The same file therefore always yields the same times.
package youtube
