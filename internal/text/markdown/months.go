package markdown

import (
	"regexp"
	"strings"
)

// months has the names of months as they follow a day with a period: in German, English, Danish, Norwegian, Czech,
// Slovak, Croatian and Finnish. Each name has a space on both sides.
const months = " januar jänner februar feber märz maerz april mai juni juli august september oktober november" +
	" dezember jan feb mär mrz mar apr jun jul aug sep sept okt oct nov dez dec des" +
	" january february march may june july october december marts mars maj desember" +
	" ledna února března dubna května června července srpna září října listopadu prosince" +
	" januára februára marca apríla mája júna júla augusta septembra októbra novembra decembra" +
	" siječnja veljače ožujka travnja svibnja lipnja srpnja kolovoza rujna listopada studenoga prosinca" +
	" tammikuuta helmikuuta maaliskuuta huhtikuuta toukokuuta kesäkuuta heinäkuuta elokuuta syyskuuta lokakuuta" +
	" marraskuuta joulukuuta "

var monthOrWord = regexp.MustCompile(`^[\s*_]*(?:(?:0?[1-9]|1[0-2])\.(?:\s|\d{4})|(\pL+))`)

// startsWithMonth reports whether a line starts with the name of a month, or with its number and a period.
func startsWithMonth(line []byte) bool {
	m := monthOrWord.FindSubmatch(line)
	return m != nil && (m[1] == nil || strings.Contains(months, " "+strings.ToLower(string(m[1]))+" "))
}
