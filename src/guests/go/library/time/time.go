package time

import "errors"

type Duration int64

const (
	Nanosecond  Duration = 1
	Microsecond          = 1000 * Nanosecond
	Millisecond          = 1000 * Microsecond
	Second               = 1000 * Millisecond
	Minute               = 60 * Second
	Hour                 = 60 * Minute
)

func durationText(d int64) string
func (d Duration) String() string        { return durationText(int64(d)) }
func (d Duration) Nanoseconds() int64    { return int64(d) }
func (d Duration) Microseconds() int64   { return int64(d) / 1e3 }
func (d Duration) Milliseconds() int64   { return int64(d) / 1e6 }
func (d Duration) Seconds() float64      { return float64(d) / 1e9 }
func (d Duration) Minutes() float64      { return float64(d) / 60e9 }
func (d Duration) Hours() float64        { return float64(d) / 3600e9 }
func (d Duration) Truncate(m Duration) Duration {
	if m <= 0 {
		return d
	}
	return d - d%m
}
func (d Duration) Round(m Duration) Duration {
	if m <= 0 {
		return d
	}
	r := d % m
	if d < 0 {
		if -r+-r < m {
			return d - r
		}
		return d - r - m
	}
	if r+r < m {
		return d - r
	}
	return d + m - r
}
func (d Duration) Abs() Duration {
	if d < 0 {
		return -d
	}
	return d
}

func parseDuration(s string) (int64, string)
func ParseDuration(s string) (Duration, error) {
	d, why := parseDuration(s)
	if why != "" {
		return 0, errors.New(why)
	}
	return Duration(d), nil
}

type Month int
type Weekday int

const (
	January Month = 1 + iota
	February
	March
	April
	May
	June
	July
	August
	September
	October
	November
	December
)
const (
	Sunday Weekday = iota
	Monday
	Tuesday
	Wednesday
	Thursday
	Friday
	Saturday
)

var months = []string{"January", "February", "March", "April", "May", "June", "July", "August", "September", "October", "November", "December"}
var days = []string{"Sunday", "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday"}

func (m Month) String() string   { return months[m-1] }
func (d Weekday) String() string { return days[d] }

const (
	Layout      = "01/02 03:04:05PM '06 -0700"
	ANSIC       = "Mon Jan _2 15:04:05 2006"
	UnixDate    = "Mon Jan _2 15:04:05 MST 2006"
	RubyDate    = "Mon Jan 02 15:04:05 -0700 2006"
	RFC822      = "02 Jan 06 15:04 MST"
	RFC822Z     = "02 Jan 06 15:04 -0700"
	RFC850      = "Monday, 02-Jan-06 15:04:05 MST"
	RFC1123     = "Mon, 02 Jan 2006 15:04:05 MST"
	RFC1123Z    = "Mon, 02 Jan 2006 15:04:05 -0700"
	RFC3339     = "2006-01-02T15:04:05Z07:00"
	RFC3339Nano = "2006-01-02T15:04:05.999999999Z07:00"
	Kitchen     = "3:04PM"
	Stamp       = "Jan _2 15:04:05"
	StampMilli  = "Jan _2 15:04:05.000"
	StampMicro  = "Jan _2 15:04:05.000000"
	StampNano   = "Jan _2 15:04:05.000000000"
	DateTime    = "2006-01-02 15:04:05"
	DateOnly    = "2006-01-02"
	TimeOnly    = "15:04:05"
)

type Location struct {
	name   string
	offset int
	// In POSIX form, for a zone whose offset can change.
	rule string
}

var UTC *Location = &Location{name: "UTC"}
var Local *Location = &Location{name: "Local"}

func ruleOf(name string) string
func zoneAt(rule string, sec int64) (name string, offset int)

func (l *Location) String() string { return l.name }
func FixedZone(name string, offset int) *Location { return &Location{name: name, offset: offset} }
func LoadLocation(name string) (*Location, error) {
	switch name {
	case "", "UTC":
		return UTC, nil
	case "Local":
		return Local, nil
	}
	if rule := ruleOf(name); rule != "" {
		return &Location{name: name, rule: rule}, nil
	}
	return nil, errors.New("unknown time zone " + name)
}

// From the year 1 to 1970.
const unixToInternal = 62135596800

// A Time counts seconds from the year 1, so that the zero value is its beginning.
type Time struct {
	sec  int64
	nsec int64
	mono int64
	loc  *Location
}

func now() (sec int64, nsec int64, mono int64)
func Now() Time {
	sec, nsec, mono := now()
	return Time{sec + unixToInternal, nsec, mono, Local}
}
func Unix(sec int64, nsec int64) Time {
	sec += nsec / 1e9
	nsec %= 1e9
	if nsec < 0 {
		nsec += 1e9
		sec--
	}
	return Time{sec + unixToInternal, nsec, 0, Local}
}
func UnixMilli(ms int64) Time { return Unix(ms/1000, ms%1000*1e6) }
func UnixMicro(us int64) Time { return Unix(us/1e6, us%1e6*1e3) }

func (t Time) zone() (string, int) {
	if t.loc == nil {
		return "UTC", 0
	}
	if t.loc.name == "Local" && t.loc.rule == "" {
		t.loc.rule = ruleOf("Local")
	}
	if t.loc.rule != "" {
		return zoneAt(t.loc.rule, t.sec-unixToInternal)
	}
	return t.loc.name, t.loc.offset
}

func civil(sec int64) (year int, month int, day int, yearDay int, weekday int)
func seconds(year, month, day, hour, min, sec int) int64

func (t Time) local() int64 {
	_, offset := t.zone()
	return t.sec - unixToInternal + int64(offset)
}

func Date(year int, month Month, day, hour, min, sec, nsec int, loc *Location) Time {
	if loc == nil {
		panic("time: missing Location in call to Date")
	}
	t := Unix(seconds(year, int(month), day, hour, min, sec), int64(nsec))
	t.loc = loc
	return t.fromWallClock()
}

func (t Time) fromWallClock() Time {
	wall := t.sec
	// The first offset is a guess, because it is looked up by the wall clock.
	for i := 0; i < 2; i++ {
		_, offset := t.zone()
		t.sec = wall - int64(offset)
	}
	return t
}

func (t Time) Date() (year int, month Month, day int) {
	y, m, d, _, _ := civil(t.local())
	return y, Month(m), d
}
func (t Time) Clock() (hour, min, sec int) {
	s := t.local() % 86400
	if s < 0 {
		s += 86400
	}
	return int(s / 3600), int(s % 3600 / 60), int(s % 60)
}
func (t Time) Year() int        { y, _, _ := t.Date(); return y }
func (t Time) Month() Month     { _, m, _ := t.Date(); return m }
func (t Time) Day() int         { _, _, d := t.Date(); return d }
func (t Time) Hour() int        { h, _, _ := t.Clock(); return h }
func (t Time) Minute() int      { _, m, _ := t.Clock(); return m }
func (t Time) Second() int      { _, _, s := t.Clock(); return s }
func (t Time) Nanosecond() int  { return int(t.nsec) }
func (t Time) YearDay() int     { _, _, _, d, _ := civil(t.local()); return d }
func (t Time) Weekday() Weekday { _, _, _, _, d := civil(t.local()); return Weekday(d) }

func (t Time) ISOWeek() (year, week int) {
	thursday := t.AddDate(0, 0, 3-(int(t.Weekday())+6)%7)
	return thursday.Year(), (thursday.YearDay()-1)/7 + 1
}

func (t Time) Unix() int64      { return t.sec - unixToInternal }
func (t Time) UnixMilli() int64 { return t.Unix()*1e3 + t.nsec/1e6 }
func (t Time) UnixMicro() int64 { return t.Unix()*1e6 + t.nsec/1e3 }
func (t Time) UnixNano() int64  { return t.Unix()*1e9 + t.nsec }

func (t Time) UTC() Time {
	t.loc = UTC
	return t
}
func (t Time) Local() Time {
	t.loc = Local
	return t
}
func (t Time) In(loc *Location) Time {
	t.loc = loc
	return t
}
func (t Time) Location() *Location {
	if t.loc == nil {
		return UTC
	}
	return t.loc
}
func (t Time) Zone() (name string, offset int) { return t.zone() }

func (t Time) IsZero() bool { return t.sec == 0 && t.nsec == 0 }
func (t Time) After(u Time) bool {
	if t.mono != 0 && u.mono != 0 {
		return t.mono > u.mono
	}
	return t.sec > u.sec || t.sec == u.sec && t.nsec > u.nsec
}
func (t Time) Before(u Time) bool { return u.After(t) }
func (t Time) Equal(u Time) bool  { return !t.After(u) && !u.After(t) }
func (t Time) Compare(u Time) int {
	if t.Before(u) {
		return -1
	}
	if t.After(u) {
		return 1
	}
	return 0
}

func (t Time) Add(d Duration) Time {
	u := Unix(t.Unix()+int64(d/1e9), t.nsec+int64(d%1e9))
	u.loc = t.loc
	if t.mono != 0 {
		u.mono = t.mono + int64(d)
	}
	return u
}
func (t Time) Sub(u Time) Duration {
	if t.mono != 0 && u.mono != 0 {
		return Duration(t.mono - u.mono)
	}
	return Duration((t.sec-u.sec)*1e9 + t.nsec - u.nsec)
}
func (t Time) AddDate(years, months, days int) Time {
	y, m, d := t.Date()
	hour, min, sec := t.Clock()
	return Date(y+years, m+Month(months), d+days, hour, min, sec, int(t.nsec), t.Location())
}
func (t Time) Truncate(d Duration) Time {
	t.mono = 0
	if d <= 0 {
		return t
	}
	size := int64(d)
	if size%1e9 == 0 {
		return t.Add(-Duration(t.sec%(size/1e9)*1e9 + t.nsec))
	}
	return t.Add(-Duration((t.sec%size*(1e9%size) + t.nsec) % size))
}
func (t Time) Round(d Duration) Time {
	t.mono = 0
	if d <= 0 {
		return t
	}
	u := t.Truncate(d)
	if t.Sub(u)*2 < d {
		return u
	}
	return u.Add(d)
}

func Since(t Time) Duration { return Now().Sub(t) }
func Until(t Time) Duration { return t.Sub(Now()) }

func format(sec int64, nsec int64, zone string, offset int, layout string) string
func (t Time) Format(layout string) string {
	name, offset := t.zone()
	return format(t.local(), t.nsec, name, offset, layout)
}
func (t Time) AppendFormat(b []byte, layout string) []byte {
	return append(b, t.Format(layout)...)
}
func monoText(mono int64) string
func (t Time) String() string {
	text := t.Format("2006-01-02 15:04:05.999999999 -0700 MST")
	if t.mono != 0 {
		text += " m=" + monoText(t.mono)
	}
	return text
}
func (t Time) GoString() string { return "time." + t.Format("Date(2006, time.January, 2, 15, 4, 5, 0, time.UTC)") }
func (t Time) MarshalJSON() ([]byte, error) {
	return []byte("\"" + t.Format(RFC3339Nano) + "\""), nil
}
func (t *Time) UnmarshalJSON(data []byte) error {
	if string(data) == "null" {
		return nil
	}
	if len(data) < 2 || data[0] != '"' {
		return errors.New("Time.UnmarshalJSON: input is not a JSON string")
	}
	u, err := Parse(RFC3339, string(data[1:len(data)-1]))
	*t = u
	return err
}

type ParseError struct {
	Layout, Value, LayoutElem, ValueElem, Message string
}

func (e *ParseError) Error() string { return e.Message }

func parse(layout, value string) (sec int64, nsec int64, offset int, zone string, why string)
func ParseInLocation(layout, value string, loc *Location) (Time, error) {
	sec, nsec, offset, zone, why := parse(layout, value)
	if why != "" {
		return Time{}, &ParseError{Layout: layout, Value: value, Message: why}
	}
	t := Unix(sec-int64(offset), nsec)
	t.loc = loc
	if zone == "Z" || zone == "UTC" {
		t.loc = UTC
	} else if zone != "" {
		t.loc = FixedZone(zone, offset)
		if zone == "+" {
			t.loc = FixedZone("", offset)
		}
	} else {
		t = t.fromWallClock()
	}
	return t, nil
}
func Parse(layout, value string) (Time, error) { return ParseInLocation(layout, value, UTC) }

func sleep(ns int64)
func Sleep(d Duration) { sleep(int64(d)) }

// start calls a function after so long; stop tells whether it had not been called.
func start(ns int64, f func()) int
func stop(id int) bool

type Timer struct {
	C  <-chan Time
	c  chan Time
	f  func()
	id int
}

func (t *Timer) fire() {
	if t.f != nil {
		t.f()
		return
	}
	select {
	case t.c <- Now():
	default:
	}
}
func NewTimer(d Duration) *Timer {
	c := make(chan Time, 1)
	t := &Timer{C: c, c: c}
	t.id = start(int64(d), t.fire)
	return t
}
func AfterFunc(d Duration, f func()) *Timer {
	t := &Timer{f: f}
	t.id = start(int64(d), t.fire)
	return t
}
func (t *Timer) Stop() bool {
	was := stop(t.id)
	if t.c != nil {
		select {
		case <-t.c:
		default:
		}
	}
	return was
}
func (t *Timer) Reset(d Duration) bool {
	was := t.Stop()
	t.id = start(int64(d), t.fire)
	return was
}
func After(d Duration) <-chan Time { return NewTimer(d).C }

type Ticker struct {
	C    <-chan Time
	c    chan Time
	d    Duration
	id   int
	next int64
}

func (t *Ticker) arm() {
	_, _, mono := now()
	t.next += int64(t.d)
	wait := t.next - mono
	if wait < 0 {
		wait = 0
	}
	t.id = start(wait, t.fire)
}
func (t *Ticker) fire() {
	t.arm()
	select {
	case t.c <- Now():
	default:
	}
}
func NewTicker(d Duration) *Ticker {
	if d <= 0 {
		panic("non-positive interval for NewTicker")
	}
	c := make(chan Time, 1)
	_, _, mono := now()
	t := &Ticker{C: c, c: c, d: d, next: mono}
	t.arm()
	return t
}
func (t *Ticker) Stop() { stop(t.id) }
func (t *Ticker) Reset(d Duration) {
	stop(t.id)
	_, _, t.next = now()
	t.d = d
	t.arm()
}
func Tick(d Duration) <-chan Time {
	if d <= 0 {
		return nil
	}
	return NewTicker(d).C
}
