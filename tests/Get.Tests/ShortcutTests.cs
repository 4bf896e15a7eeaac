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
    private const string Json = """{"a":-0.5e+3, "b" : {"c":{},"d":null},"e":[1,"]",[{}],{"h":"i"}],"f\u0041":"\n\"y","t":true,"g":false,"""
        + """ "z":10,"s":"v"}""";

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
            for (var around = 0; around < 14; around++)
                Assert.Equal(0, filter.BitsOf([.. Bytes("xy", around), .. keywords[i], .. Bytes("xy", around)]).MissingFrom(i / 4));
        Assert.Contains(Enumerable.Range(0, 100), parser => filter.BitsOf("xyxyxyxy"u8).MissingFrom(parser) > 0);
    }

    [Fact]
    public void The_keyword_filter_finds_exactly_the_keywords_of_four_or_more_bytes()
    {
        var keywords = Enumerable.Range(0, 200).Select(_ => Bytes("abC", _random.Next(4, 8))).ToList();
        var filter = new KeywordFilter([.. keywords.Select(
            own => new DefinedParser(Datasets.Generic, Datasets.Generic, [], [Encoding.ASCII.GetString(own)], new(), []))]);
        for (var round = 0; round < 2_000; round++)
        {
            var message = Bytes("abC", _random.Next(round % 2 == 0 ? 20 : 300));
            var (bits, found) = (filter.BitsOf(message), new List<int>());
            for (var i = 0; i < keywords.Count; i += Math.Max(1, bits.MissingFrom(i)))
                if (bits.MissingFrom(i) == 0) found.Add(i);
            Assert.Equal(Enumerable.Range(0, keywords.Count).Where(i => message.AsSpan().IndexOf(keywords[i]) >= 0), found);
        }
    }

    [Fact]
    public void The_json_parser_accepts_what_the_runtime_accepts()
    {
        var (parser, draft) = (new JsonLogParser(), new EventDraft());
        foreach (var json in DamagedJson())
        {
            draft.Reset(Encoding.ASCII.GetBytes(json));
            var isValid = Record.Exception(() => JsonDocument.Parse(json).Dispose()) is null;
            Assert.True(isValid == parser.TryRead([], draft.Raw, Translated.Context, draft), json);
            Assert.True(isValid == (JsonTokens.EndOfContainer(draft.Raw, 0, depthMax: 9) == json.Length), json);
        }

        Assert.Equal(-1, JsonTokens.EndOfContainer("""{"a":[[1]]}"""u8, 0, depthMax: 2));
    }

    [Fact]
    public void The_walker_finds_the_tokens_of_the_runtime_in_whole_and_truncated_json()
    {
        var deep = $$"""{"a":{{new string('[', 70)}}{"b":"c"}{{new string(']', 70)}},"d":"e"}""";
        foreach (var json in DamagedJson().Concat(Enumerable.Range(1, Json.Length).Select(length => Json[..length])).Append(deep))
        {
            var (bytes, walked, read) = (Encoding.ASCII.GetBytes(json), new List<string>(), new List<string>());
            for (var walker = new JsonWalker(bytes); walker.Read() && (walker is not { Depth: 2, Kind: JsonTokenType.StartArray }
                || walker.TrySkip());)
            {
                walked.Add($"{walker.Kind} {walker.Depth} {walker.Start} {Encoding.ASCII.GetString(walker.Text)}");
            }

            var error = Record.Exception(() =>
            {
                var reader = new Utf8JsonReader(bytes, isFinalBlock: false, new(new() { AllowTrailingCommas = true, MaxDepth = 99 }));
                while (reader.Read() && (reader is not { CurrentDepth: 2, TokenType: JsonTokenType.StartArray } || reader.TrySkip()))
                    read.Add($"{reader.TokenType} {reader.CurrentDepth} {reader.TokenStartIndex} {EventText.Decode(reader.ValueSpan)}");
            });
            if (walked.Count > read.Count && walked[^1].StartsWith("PropertyName", StringComparison.Ordinal)) walked.RemoveAt(read.Count);
            Assert.True(error is JsonException || read.SequenceEqual(walked), json);
        }
    }

    [Fact]
    public void Long_names_with_equal_ends_keep_their_own_meanings()
    {
        var names = new NameCache();
        for (var round = 0; round < 2; round++)
        {
            Assert.Equal(EventField.HttpMethod, names.Find("attributes.http.request.method"u8).Schema?.Field);
            Assert.Null(names.Find("attributes.smtp.request.method"u8).Schema);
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

    private static IEnumerable<string> DamagedJson() =>
        from at in Enumerable.Range(2, Json.Length - 3)
        from other in "{}[]\",:\\ \t/01.-+Eu\0".Select(char.ToString).Append("")
        from rest in new[] { Json[at..], Json[(at + 1)..], "}" }
        select Json[..at] + other + rest;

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
