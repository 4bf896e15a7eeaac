using Massif.Outputs.Formats;

namespace Massif.Outputs.Tests.Formats;

public sealed class SyslogFormatTests
{
    private readonly SyslogFormat _rfc5424 = new(SyslogHeader.Rfc5424, new RawFormat());
    private readonly SyslogFormat _rfc3164 = new(SyslogHeader.Rfc3164, new RawFormat());

    [Fact]
    public void The_header_has_priority_host_and_program_of_the_event_and_structured_data_has_its_id()
    {
        const string Header = "<38>1 2026-11-20T12:00:01.000000Z host1 sshd 42 - "
            + "[massif@32473 id=\"edge1/7/1/0\" arrival=\"2026-11-20T12:30:00.000000000Z\"] ";
        const string Message = "Failed password for root from 203.0.113.7 port 51022 ssh2";
        Assert.Equal(Header + Message, Samples.Format(_rfc5424, Samples.FailedLogin)[0]);
    }

    [Theory]
    [InlineData("2026-11-20T12:29:59Z", "2026-11-20T12:29:59.000000Z", false)]
    [InlineData("2026-11-21T12:00:00Z", "2026-11-20T12:30:00.000000Z", false)]
    [InlineData("1969-12-31T23:59:59Z", "2026-11-20T12:30:00.000000Z", true)]
    public void The_header_has_a_time_that_receivers_accept_and_only_late_events_name_their_arrival(string stamp, string sent, bool isLate)
    {
        var record = Samples.Format(_rfc5424, $"<13>1 {stamp} h app - - - x")[0];
        Assert.Equal((sent, isLate), (record.Split(' ')[1], record.Contains("arrival=", StringComparison.Ordinal)));
    }

    [Fact]
    public void The_older_header_has_them_too()
    {
        var (login, alarm) = (Samples.Format(_rfc3164, Samples.FailedLogin)[0], Samples.Text(to => _rfc3164.Write(to, Samples.Alarm())));
        Assert.StartsWith("<38>Nov 20 12:00:01 host1 sshd[42]: Failed password ", login, StringComparison.Ordinal);
        Assert.StartsWith("<107>Nov 20 12:00:01 massif massif: Many failed logins", alarm, StringComparison.Ordinal);
    }

    [Fact]
    public void A_day_of_one_digit_has_a_space_before_it()
    {
        var gap = Samples.Gap with { Time = Samples.Received - (15 * 86_400_000_000_000) };
        Assert.StartsWith("<107>Nov  5 12:30:00 ", Samples.Text(to => _rfc3164.Write(to, gap)), StringComparison.Ordinal);
    }

    [Fact]
    public void Names_that_are_too_long_or_not_printable_fit_the_header()
    {
        var (host, app, process, kind) = (new string('h', 300), new string('a', 60), new string('p', 150), new string('m', 40));
        var line = $"<13>1 2026-11-20T12:00:01Z {host} {app} {process} {kind} - x";
        var header = Samples.Format(_rfc5424, line)[0].Split(' ');
        Assert.Equal([255, 48, 128, 32], header[2..6].Select(word => word.Length));

        var tag = Samples.Format(_rfc3164, "<13>1 2026-11-20T12:00:01Z h\u00f6st a]:b 7 - - x")[0].Split(' ');
        Assert.Equal(("h__st", "a__b[7]:"), (tag[3], tag[4]));
    }

    [Fact]
    public void An_event_without_a_host_has_the_address_of_its_sender()
    {
        var header = Samples.Format(_rfc5424, "<13>x")[0].Split(' ');
        Assert.Equal(["127.0.0.1", "-", "-", "-"], header[2..6]);
    }

    [Fact]
    public void Only_text_beyond_ASCII_that_is_UTF_8_has_a_byte_order_mark()
    {
        byte[] mark = [0xEF, 0xBB, 0xBF];
        Assert.Equal("plain"u8.ToArray(), Message("plain"u8));
        Assert.Equal([.. mark, .. "\u00fc"u8], Message("\u00fc"u8));
        Assert.Equal([0xFC], Message([0xFC]));
        Assert.Equal([.. mark, .. "\u00fc"u8], Message([.. mark, .. "\u00fc"u8])); // Its parser takes the first one away.
        Assert.Equal([0xFC], Message([.. mark, .. mark, 0xFC]));
    }

    private byte[] Message(ReadOnlySpan<byte> message)
    {
        byte[] line = [.. "<13>1 - h app - - - "u8, .. message];
        var record = Samples.Records(_rfc5424, [line])[0].Bytes.Span;
        return record[(record.IndexOf("\"] "u8) + 3)..].ToArray();
    }
}
