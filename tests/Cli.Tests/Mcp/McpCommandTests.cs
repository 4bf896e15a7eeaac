using Massif.Provisioning;

namespace Massif.Cli.Tests;

/// <summary><c>massif mcp</c> in a domain whose cores are down.</summary>
public sealed class McpCommandTests : IDisposable
{
    private readonly TemporaryDirectory _directory = new();

    public McpCommandTests() =>
        Assert.Empty(DomainMaker.Create(_directory["domain"], new() { Address = $"{OwnAddress.Another()}", RulesText = "rules: []\n" }));

    private string[] Domain => ["--domain", _directory["domain"]];

    public void Dispose() => _directory.Dispose();

    [Theory]
    [InlineData("2024-11-05")]
    [InlineData("2025-06-18")]
    public async Task It_answers_every_request_that_it_has_read_before_it_ends(string version)
    {
        var lists = string.Concat(Enumerable.Range(2, 100).Select(id => McpLines.Request(id, "tools/list", new { })));
        var call = McpLines.Request(1, "tools/call", new { name = "search", arguments = new { query = "root" } });
        var responses = await McpLines.RunAsync(McpLines.Initialize(version) + lists + call.TrimEnd(), Domain);

        Assert.Equal(102, responses.Count);
        Assert.Equal(version, responses.To(0).GetProperty("result").GetProperty("protocolVersion").GetString());
        Assert.True(responses.To(1).GetProperty("result").GetProperty("isError").GetBoolean());
        var search = responses.To(2).GetProperty("result").GetProperty("tools")[0];
        Assert.Equal("search", search.GetProperty("name").GetString());
        Assert.Equal("""["query"]""", search.GetProperty("inputSchema").GetProperty("required").GetRawText());
    }

    [Fact]
    public async Task A_bad_line_gets_an_error_and_the_next_one_works()
    {
        string[] lines =
        [
            "\ufeff" + McpLines.Initialize("2025-11-25"), "", "not json", "[]", new string('x', 2_000_000), """{"id":7}""",
            McpLines.Request(8, "tools/call", new { name = "delete" }), McpLines.Request(9, "ping", new { }),
        ];
        var responses = await McpLines.RunAsync(string.Join("\r\n", lines), Domain);

        var errors = responses.Where(one => one.TryGetProperty("error", out _)).Select(one => one.GetProperty("error").GetProperty("code"));
        Assert.Equal([-32700, -32600, -32600, -32600, -32602], errors.Select(code => code.GetInt32()));
        Assert.True(responses.To(7).TryGetProperty("error", out _));
        Assert.True(responses.To(9).TryGetProperty("result", out _));
    }

    [Fact]
    public async Task A_directory_without_a_domain_ends_it_at_once()
    {
        var (code, output, _) = await InProcess.PipeAsync(McpLines.Initialize("2025-11-25"), "mcp", "--domain", _directory["absent"]);
        Assert.Equal((2, ""), (code, output));
    }
}
