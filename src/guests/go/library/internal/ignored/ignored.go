// Package ignored reports the parameters of a connection string that have no effect.
package ignored

import (
	"sort"
	"strings"
)

var reported = map[string]bool{}

func report(subject, what string)

// Params reports the parameters that known doesn't list as "name" or as "name=default".
func Params(subject string, params map[string]string, known string) {
	names := []string{}
	for name, value := range params {
		has := func(word string) bool { return strings.Contains(" "+known+" ", " "+word+" ") }
		if !has(name) && !has(name+"="+value) && !reported[subject+name] {
			reported[subject+name] = true
			names = append(names, name)
		}
	}
	sort.Strings(names)
	for _, name := range names {
		report(subject, "the connection parameter "+name)
	}
}
