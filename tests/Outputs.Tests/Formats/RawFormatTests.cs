using Massif.Outputs.Formats;

namespace Massif.Outputs.Tests.Formats;

public sealed class RawFormatTests
{
    private readonly RawFormat _format = new();

    [Fact]
    public void The_line_stays_as_it_was_received() =>
        Assert.Equal(Samples.FailedLogin, Samples.Format(_format, Samples.FailedLogin)[0]);

    [Fact]
    public void Only_what_ends_a_record_is_replaced()
    {
        byte[] line = [.. "<13>a\tb\\"u8, 0xFF, (byte)'\n', (byte)'\r', 0, .. "c\u001b"u8];
        byte[] expected = [.. "<13>a\tb\\"u8, 0xFF, .. @"\n\r\0"u8, .. "c\u001b"u8];
        Assert.Equal(expected, Samples.Records(_format, [line])[0].Bytes.ToArray());
    }

    [Fact]
    public void An_alarm_is_a_line_that_a_syslog_receiver_can_read() => Assert.StartsWith(
        "2026-11-20T12:00:01.000000000Z massif alarm: Many failed logins | from one address, source.ip 203.0.113.7, 5 events",
        Samples.Text(to => _format.Write(to, Samples.Alarm())),
        StringComparison.Ordinal);
}
