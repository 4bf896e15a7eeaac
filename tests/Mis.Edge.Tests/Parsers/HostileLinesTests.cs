using System.Diagnostics;
using System.Text;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Processing.Parsers;

namespace Massif.Mis.Edge.Tests.Parsers;

/// <summary>All parsers of the program read any line without an error, and fast enough that nobody can block an edge with one.</summary>
[Trait(TestLoad.Name, TestLoad.Cpu)]
public sealed class HostileLinesTests
{
    private const int LongLine = 64 * 1024;
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(20);

    private const string Suricata =
        """{"timestamp":"2026-12-01T10:00:00.000000+0000","flow_id":1,"event_type":"dns","src_ip":"192.0.2.7","dns":{"rrname":"VALUE"}}""";

    private static readonly byte[][] Examples =
        [.. ParserSet.Standard.Files.SelectMany(file => file.Examples).Select(one => Encoding.UTF8.GetBytes(one.Example.Line))];

    private static readonly byte[][] Marks =
    [
        .. new[]
        {
            " ", "  ", ":", ": ", "[", "]", "] ", "] [", "<", ">", "=", "==", "\"", "\" ", "\\", "'", "%", "-", "0", ",", "{", "}", "\t",
            "^", "|", "/", "?", "#", "@", "(", ")", ";", "+", "\n", "\\ud800", "\\u0000", "&#x110000;", "&#xd800;", "a0=",
            "9999999999999999999999",
        }.Select(Encoding.UTF8.GetBytes),
        [0xFF],
    ];

    private readonly Random _random = new(11);
    private readonly EventDraft _draft = new();
    private readonly BatchBuilder _builder = new();

    [Fact]
    [Trait(Tier.Name, Tier.FastAndDeep)]
    public void Changed_lines_are_read_without_an_error()
    {
        for (var round = 0; round < Tier.Cases(60_000); round++) Read(Changed());
    }

    [Fact]
    [Trait(Tier.Name, Tier.FastAndDeep)]
    public void A_line_with_a_part_that_comes_again_and_again_takes_no_longer_than_others()
    {
        for (var round = 0; round < Tier.Cases(3_000); round++)
        {
            var line = Changed();
            if (line.Length == 0) continue;
            var from = _random.Next(line.Length);
            var part = line.AsSpan(from, _random.Next(1, Math.Min(80, line.Length - from) + 1));
            var most = round % 3 == 0 ? LongLine : 1_000;
            Read(Repeated(line.AsSpan(0, from), part, line.AsSpan(from), most));
        }
    }

    [Theory]
    [InlineData("[Tue Dec 01 10:00:00.1234", "56 2026] [security2:erro", "56 2026] [x:error] [pid 1] y")]
    [InlineData("192.0.2.7 - - [01/Dec/2026:10:00:00 +0000] \"GET /", "?x HTTP/1.1\" 2", "\" x")]
    [InlineData("192.0.2.7", " ", "- - [01/Dec/2026:10:00:00 +0000] \"GET / HTTP/1.1\" x")]
    public void A_line_made_to_take_long_does_not(string start, string part, string end)
    {
        foreach (var length in (ReadOnlySpan<int>)[1_000, LongLine])
            Read(Repeated(Encoding.UTF8.GetBytes(start), Encoding.UTF8.GetBytes(part), Encoding.UTF8.GetBytes(end), length));
    }

    [Theory]
    [InlineData("\\n\\ud800", "\n\\ud800")]
    [InlineData("\\n\u00FF", "\n\u00FF")]
    public void The_part_of_a_value_in_JSON_that_is_no_text_is_kept_as_it_is(string value, string kept)
    {
        Read(Encoding.Latin1.GetBytes(Suricata.Replace("VALUE", value, StringComparison.Ordinal)));
        Assert.Equal("suricata.eve", _draft.ParserName!.Text);
        Assert.Equal(kept, Encoding.Latin1.GetString(_draft.Text(EventField.DnsQuestion)));
    }

    private static byte[] Repeated(ReadOnlySpan<byte> start, ReadOnlySpan<byte> part, ReadOnlySpan<byte> end, int most)
    {
        var line = new List<byte>(most);
        line.AddRange(start);
        while (line.Count + part.Length + end.Length <= most) line.AddRange(part);
        line.AddRange(end);
        return [.. line.Take(most)];
    }

    /// <summary>Reads a line, again if it took too long: a busy machine needs several attempts, and an attack never gets there.</summary>
    /// <remarks>
    /// While other tests start, the compiler leaves the parsers as slow as they were at first, some five times slower. The limits allow
    /// for that: attacks that were found took half a second.
    /// </remarks>
    private void Read(byte[] line)
    {
        var limit = TimeSpan.FromMilliseconds(5 + (line.Length / 400.0));
        for (var first = Stopwatch.GetTimestamp(); ;)
        {
            var began = Stopwatch.GetTimestamp();
            ParserSet.Standard.Translator.Translate(line, new ReceiveContext(), _draft);
            var took = Stopwatch.GetElapsedTime(began);
            if (took < limit) break;
            Assert.True(
                Stopwatch.GetElapsedTime(first) < Timeout,
                $"{took.TotalMilliseconds} ms for {line.Length} bytes: {Encoding.Latin1.GetString(line)}");
        }

        _builder.Reset();
        Assert.True(_builder.TryAdd(_draft));
        Assert.True(_draft.Raw.SequenceEqual(line));
    }

    private byte[] Changed()
    {
        var line = Any(Examples).ToList();
        for (var changes = _random.Next(1, 6); changes > 0 && line.Count > 0; changes--)
        {
            var at = _random.Next(line.Count);
            switch (_random.Next(6))
            {
                case 0: line[at] = (byte)_random.Next(256); break;
                case 1 or 2: line.InsertRange(at, Any(Marks)); break;
                case 3: line.RemoveRange(at, _random.Next(Math.Min(60, line.Count - at))); break;
                case 4: line.RemoveRange(at, _random.Next(line.Count - at)); break;
                default: line.InsertRange(at, Any(Examples).Skip(_random.Next(200)).Take(_random.Next(30)).ToList()); break;
            }
        }

        return [.. line];
    }

    private byte[] Any(byte[][] texts) => texts[_random.Next(texts.Length)];
}
