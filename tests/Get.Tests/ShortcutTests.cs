using System.Net;
using System.Text;
using System.Text.Json;
using Massif.Events;
using Massif.Get.Definitions;
using Massif.Get.Recognition;
using Massif.Get.Structured;

namespace Massif.Get.Tests;

/// <summary>The shortcuts for common lines give the same results as the general code.</summary>
public sealed class ShortcutTests
{
    private readonly Random _random = new(7);

    [Fact]
    public void A_nearby_search_finds_what_the_runtime_finds()
    {
        for (var round = 0; round < 20_000; round++)
        {
            var (message, text) = (Bytes("ab ", _random.Next(70)), Bytes("ab ", _random.Next(1, 6)));
            var from = _random.Next(message.Length + 1);
            var to = _random.Next(from, message.Length + 1);
            var at = message.AsSpan(from..to).IndexOf(text);
            Assert.Equal(at < 0 ? -1 : from + at, NearbySearch.IndexOf(message, from, to, text));
            message = Bytes("aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaxyz", message.Length);
            at = message.AsSpan(from).IndexOfAny("xyz"u8);
            Assert.Equal(at < 0 ? message.Length : from + at, NearbySearch.EndAt(message, from, (byte)'x', (byte)'y', (byte)'z'));
        }
    }

    [Fact]
    public void The_keyword_filter_never_rules_out_a_parser_whose_keyword_is_present()
    {
        var keywords = Enumerable.Range(0, 400).Select(_ => Bytes("abcdefgh", _random.Next(3, 12))).ToList();
        var parsers = keywords.Chunk(4).Select(
            own => new DefinedParser(Datasets.Generic, Datasets.Generic, [], [.. own.Select(Encoding.ASCII.GetString)], new(), []));
        var filter = new KeywordFilter([.. parsers]);
        for (var i = 0; i < keywords.Count; i++)
            for (var before = 0; before < 4; before++)
                Assert.NotEqual(0UL, filter.BitsOf([.. Bytes("xy", before), .. keywords[i]]) & (1UL << (i / 4)));
        Assert.NotEqual(ulong.MaxValue, filter.BitsOf("xyxyxyxy"u8));
    }

    [Fact]
    public void The_keyword_filter_finds_exactly_the_keywords_of_four_or_more_bytes()
    {
        var keywords = Enumerable.Range(0, 64).Select(_ => Bytes("abC", _random.Next(4, 8))).ToList();
        var filter = new KeywordFilter([.. keywords.Select(
            own => new DefinedParser(Datasets.Generic, Datasets.Generic, [], [Encoding.ASCII.GetString(own)], new(), []))]);
        for (var round = 0; round < 2_000; round++)
        {
            var (message, expected) = (Bytes("abC", _random.Next(20)), 0UL);
            for (var i = 0; i < keywords.Count; i++) expected |= message.AsSpan().IndexOf(keywords[i]) >= 0 ? 1UL << i : 0;
            Assert.Equal(expected, filter.BitsOf(message));
        }
    }

    [Fact]
    public void The_json_parser_accepts_what_the_runtime_accepts()
    {
        const string Valid = """{"a":-0.5e+3, "b" : {"c":{},"d":null},"e":[1,"]"],"f\u0041":"\n\"y","t":true,"g":false,"z":10,"s":"v"}""";
        var (parser, draft) = (new JsonLogParser(), new EventDraft());
        for (var at = 2; at < Valid.Length - 1; at++)
        {
            foreach (var other in "{}[]\",:\\ \t/01.-+Eu\0".Select(char.ToString).Append(""))
            {
                foreach (var rest in new[] { Valid[at..], Valid[(at + 1)..], "}" })
                {
                    var json = Valid[..at] + other + rest;
                    draft.Reset(Encoding.ASCII.GetBytes(json));
                    var isValid = Record.Exception(() => JsonDocument.Parse(json).Dispose()) is null;
                    Assert.True(isValid == parser.TryRead([], draft.Raw, Translated.Context, draft), json);
                }
            }
        }
    }

    [Fact]
    public void An_ipv4_address_is_accepted_only_as_the_runtime_writes_it()
    {
        string[] parts = ["0", "7", "10", "99", "100", "255", "256", "00", "01", "1000", "", "1/", "é", "1a1"];
        for (var round = 0; round < 20_000; round++)
        {
            var text = string.Join('.', _random.GetItems(parts, _random.Next(3, 6)));
            var expected = IPAddress.TryParse(text, out var known) && known.ToString() == text ? text : null;
            Assert.Equal(expected, IpAddress.TryParse(text, out var address) ? address.ToString() : null);
        }
    }

    [Fact]
    public void A_usual_header_gives_the_same_event_as_one_with_a_tab_after_the_host()
    {
        string[] hosts = ["web-1", "a", "--", "auth.info", "mail.info", "192.0.2.1", "Message", "last", "a/b_c", "h@st", new('h', 256)];
        string[] tags =
            ["sshd[81]:", "a:", "CEF:", "a[]:", "a[1]", "a[1x:", "a[x]:", "a:b", "/bin/a:", "81:", "err:", new string('a', 33) + ":"];
        foreach (var (host, tag) in hosts.SelectMany(host => tags.Select(tag => (host, tag))))
        {
            const string Text = "some text that is long enough";
            var (usual, general) = ($"<13>Nov 20 12:00:01 {host} {tag} {Text}", $"<13>Nov 20 12:00:01 {host}\t{tag} {Text}");
            Assert.Equal(Describe(general, withFlags: false), Describe(usual, withFlags: false));
        }
    }

    private static List<string> Describe(string line, bool withFlags = true)
    {
        var one = Translated.From(Encoding.UTF8.GetBytes(line), Translated.Context with { DefaultOffsetMinutes = 60 });
        EventField[] fields = [EventField.Host, EventField.App, EventField.ProcId, EventField.Level, EventField.TimestampText];
        List<string> all = [$"{one.Time}", .. fields.Select(field => $"{field}={one[field]}")];
        if (withFlags) all.AddRange(one.Flags);
        if (one[EventField.Message] is [not '{', ..] message) all.Add(message.Replace('\t', ' '));
        for (var labels = one.View.Attributes; labels.MoveNext();)
            all.Add($"{EventText.Decode(labels.Name)}={EventText.Decode(labels.Value)}");
        return all;
    }

    private byte[] Bytes(string alphabet, int length) => _random.GetItems<byte>(Encoding.ASCII.GetBytes(alphabet), length);
}
