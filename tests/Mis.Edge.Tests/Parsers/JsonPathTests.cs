using System.Text;
using Massif.Configuration;
using Massif.Events;
using Massif.Get.Definitions;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Processing.Parsers;

namespace Massif.Mis.Edge.Tests.Parsers;

/// <summary>The paths of <c>pairs: json_paths</c>.</summary>
public sealed class JsonPathTests
{
    [Theory]
    [InlineData("a.b", """{"a":{"b":1}}""", "1")]
    [InlineData("a.b.c/d", """{"a":{"b.c\/d":"x\ty"}}""", "x\ty")]
    [InlineData("a.b", """{"a":[{"c":1},{"b":null},{"b":""},{"b":2},{"b":3}]}""", "2")]
    [InlineData("a", """{"a":1,"a":2}""", "1")]
    [InlineData("a", """{"b":{"a":1},"ab":2}""", "")]
    [InlineData("a", """{"a":{"b":1}}""", "")]
    [InlineData("a[].b", """{"a":[{"b":1},{"b":[2,3]},{"b":4},{"b":5}]}""", "1 2 3 4 5")]
    [InlineData("a[]", """{"a":[1,2,3,4,5,"/run/a.sock","\"é"]}""", """1 2 3 4 ["5","/run/a.sock","\"é"]""")]
    [InlineData("a[last]", """{"a":[1,[2,3],4],"b":5}""", "4")]
    [InlineData("a[last]", """{"a":[],"b":5}""", "")]
    [InlineData("a[last]", """{"a":["1","2","3""", "")]
    [InlineData("a[n=x].v", """{"a":[{"v":1,"n":"y"},{"v":2,"n":"x"}]}""", "2")]
    [InlineData("a[n=x].v", """{"a":[{"v":1,"c":{"n":"x"}}]}""", "")]
    [InlineData("b | a", """{"a":1,"b":2}""", "2")]
    [InlineData("b | a", """{"a":1,"b":""}""", "1")]
    [InlineData("a{}", """{"a": { "b" : [1, "\u003c \" \\" ], "c": 2 }, "d": 3}""", """{"b":[1,"< " \"],"c":2}""")]
    [InlineData("a{}", """{"a":{"b":"1","c":"\u00""", "{\"b\":\"1\"")]
    [InlineData("[t=x].a", """{"a":1,"t":"x"}""", "1")]
    [InlineData("[t=x].a", """{"a":1,"t":"y","b":{"t":"x","a":2}}""", "")]
    [InlineData("a > b", """{"a":"{\"b\":\"1\"}","b":2}""", "1")]
    [InlineData("a > b[]", """{"a":"[{\"b\":[1,2]},{\"b\":3}]"}""", "1 2 3")]
    [InlineData("a > [n=x].v", """{"a":"[{\"v\":1},{\"n\":\"x\",\"v\":2}]"}""", "2")]
    [InlineData("a > b | c", """{"a":"]}{\"b\":1}","c":2}""", "2")]
    public void A_path_selects_its_values(string path, string json, string values)
    {
        var parser = Assert.IsType<DefinedParser>(Parse(path, new())?.Parser.Parser);
        var (draft, builder, line) = (new EventDraft(), new BatchBuilder(), Encoding.UTF8.GetBytes(json));
        ParserSet.Standard.Translator.Translate("-"u8, new ReceiveContext(), draft);
        Assert.NotNull(parser.Read(line, new ReceiveContext(), draft));
        Assert.True(builder.TryAdd(draft));
        Assert.True(BatchReader.TryOpen(builder.Build(), out var batch, out _));
        var found = new List<string>();
        foreach (var suffix in (string[])["", "__2", "__3", "__4", "__5"]) found.Add(ParserExample.ValueOf(batch[0], "labels.x" + suffix));
        Assert.Equal(values, string.Join(' ', found).TrimEnd(' '));
        Assert.False(draft.Flags.HasFlag(EventFlags.FieldOverLimit));
    }

    [Theory]
    [InlineData("a[")]
    [InlineData("a[0]")]
    [InlineData("a[]b")]
    [InlineData("a[].")]
    [InlineData("a{}.b")]
    [InlineData("a|b")]
    [InlineData("[t=x]")]
    [InlineData("[last].a")]
    [InlineData("a > b > c")]
    [InlineData("a[] > b")]
    public void A_malformed_path_is_an_error(string path)
    {
        var errors = new ConfigErrors();
        Assert.Null(Parse(path, errors));
        Assert.Contains($"'{path}'", Assert.Single(errors.Items).ToString(), StringComparison.Ordinal);
    }

    private static ParserOfFile? Parse(string path, ConfigErrors errors) => ParserFile.Parse(
        "test.yaml",
        $$"""
        parser: test
        version: 1
        dataset: test
        messages:
          - pairs: json_paths
            fields:
              '{{path}}': labels.x
        examples:
          - line: '{}'
            fields: {event.dataset: test}
        """,
        errors);
}
