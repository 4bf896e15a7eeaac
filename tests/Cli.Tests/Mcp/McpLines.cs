using System.Text.Json;

namespace Massif.Cli.Tests;

/// <summary>Runs <c>massif mcp</c> with all its input written in advance.</summary>
internal static class McpLines
{
    public static string Initialize(string version) =>
        Request(0, "initialize", new { protocolVersion = version, capabilities = new { }, clientInfo = new { name = "t", version = "1" } })
        + """{"jsonrpc":"2.0","method":"notifications/initialized"}""" + "\n";

    public static string Request(int id, string method, object parameters) =>
        JsonSerializer.Serialize(new { jsonrpc = "2.0", id, method, @params = parameters }) + "\n";

    /// <summary>Returns the responses. Standard output must have nothing else.</summary>
    public static async Task<List<JsonElement>> RunAsync(string input, params string[] options)
    {
        var (code, output, error) = await InProcess.PipeAsync(input, ["mcp", .. options]);
        Assert.True(code == 0, error);
        return [.. output.TrimEnd('\n').Split('\n').Select(line => JsonElement.Parse(line))];
    }

    public static JsonElement To(this List<JsonElement> responses, int id) =>
        Assert.Single(responses, response => response.GetProperty("id").GetRawText() == $"{id}");

    /// <summary>Calls one tool, and returns its text.</summary>
    public static async Task<(bool IsError, string Text)> CallAsync(string name, object arguments, params string[] options)
    {
        var responses = await RunAsync(Initialize("2025-11-25") + Request(1, "tools/call", new { name, arguments }), options);
        Assert.True(responses.To(1).TryGetProperty("result", out var result), $"{responses.To(1)}");
        return (result.GetProperty("isError").GetBoolean(), $"{result.GetProperty("content")[0].GetProperty("text")}");
    }
}
