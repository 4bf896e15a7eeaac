using System.Text;
using Massif.Configuration;

namespace Massif.Domain.Tests;

/// <summary>YAML files as editors save them and as people paste them.</summary>
public sealed class YamlFileTests : IDisposable
{
    private readonly string _file = Path.GetTempFileName();
    private readonly ConfigErrors _errors = new();

    [Theory]
    [InlineData("utf-8", "\uFEFF", "\r")]
    [InlineData("utf-16", "\uFEFF", "\r\n")]
    [InlineData("utf-16BE", "\uFEFF", "\r")]
    public void Encodings_and_line_ends_are_converted(string encoding, string start, string end)
    {
        const string Text = "a: 1\nb: Gr\u00FC\u00DFe\n";
        File.WriteAllBytes(_file, Encoding.GetEncoding(encoding).GetBytes(start + Text.Replace("\n", end, StringComparison.Ordinal)));
        Assert.Equal(Text, TextEncodings.ReadFile(_file));
        Assert.Equal("Gr\u00FC\u00DFe", YamlDocument.Load(_file, _errors)!.Text("b"));
    }

    [Theory]
    [InlineData("a:\n  b: 1\n\tc: 2\n", 3, "tab")]
    [InlineData("a:\n  b: 1\n\n\n\tc: 2\n", 5, "tab")]
    [InlineData("a:\n\tb: 1\n", 2, "tab")]
    [InlineData("a:\n  b: \"x\"\n  # note\n\tc: 2\n", 4, "tab")]
    [InlineData("a:\n  b: 1\n\u00A0\u00A0c: 2\n", 3, "U+00A0")]
    [InlineData("a: 1\nb:\u00A02\nc: 3\n", 2, "U+00A0")]
    [InlineData("a:\n  -\u00A0x\n", 2, "U+00A0")]
    [InlineData("a: |\n  x\nb:\u00A02\n", 3, "U+00A0")]
    [InlineData("```yaml\na: 1\n```\n", 1, "```")]
    [InlineData("a: 1\n```\n", 2, "```")]
    [InlineData("a\0:\0 \01\0", 0, "UTF-16 without a byte order mark; save it as UTF-8")]
    public void A_pasted_error_is_named_at_its_line(string text, int line, string cause)
    {
        File.WriteAllText(_file, text);
        Assert.Null(YamlDocument.Load(_file, _errors));
        var error = Assert.Single(_errors.Items);
        Assert.Equal(line, error.Line);
        Assert.Contains(cause, error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("a: |\n  ```\n  \u00A0x\n  \ty\nb: 1\n")]
    [InlineData("a: |\n  x\n  \u00A0y")]
    [InlineData("a: |\n  x\n  \u00A0y\n")]
    [InlineData("a: \"x\n  \u00A0y\"\nb: Note:\u00A0z\n")]
    public void The_same_characters_are_allowed_in_values(string text)
    {
        File.WriteAllText(_file, text);
        Assert.NotNull(YamlDocument.Load(_file, _errors));
    }

    [Fact]
    public void A_signed_text_is_parsed_without_these_checks() => Assert.NotNull(YamlDocument.Parse("rules", "\u00A0a: 1\n", _errors));

    public void Dispose() => File.Delete(_file);
}
