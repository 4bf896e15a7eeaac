using System.CommandLine.Parsing;
using System.Diagnostics;
using System.Text.RegularExpressions;
using Massif.Cli;

namespace Massif.Integration.Tests.Up;

/// <summary>
/// Follows docs/guide in one shell. A bash block runs once and must succeed. In a console block, each command is repeated until it
/// succeeds and prints the lines below it, in any order, where "..." is any text. A block after a "not run" comment is only parsed.
/// </summary>
[Collection(Collections.Heavy)]
public sealed partial class GuideTests
{
    // The namespaces give the guide its default ports and a /var/log, and end all its processes with the shell.
    private const string Machine = """
        ip link set lo up
        mount -t tmpfs tmpfs /var/log
        echo "$(date -Is) laptop sshd[1]: Accepted publickey for reader from 192.168.0.2 port 50000 ssh2" >/var/log/auth.log
        HOME=$PWD PATH=$PWD/bin:$PATH exec bash -e -o pipefail
        """;

    private static readonly string Folder = Path.Combine(Checkout.Root, "docs", "guide");

    [ToolFact("jq", asRoot: true, also: "age-keygen")]
    [Trait(Tier.Name, Tier.System)]
    public async Task The_commands_print_what_the_guide_shows()
    {
        using var home = new TemporaryDirectory();
        Scripts.Write(home["bin/massif"], $"#!/bin/sh\nexec dotnet '{PublishedProgram.Assembly}' \"$@\"\n");
        using var shell = Shell.Start(
            "unshare", ["--mount", "--net", "--pid", "--fork", "--mount-proc", "--kill-child", "sh", "-ec", Machine], home.Path);
        try
        {
            foreach (var block in Blocks().Where(block => !block.Groups["skip"].Success))
            {
                var code = block.Groups["code"].Value;
                if (block.Groups["kind"].Value != "console") await RunAsync(shell, home, code);
                else foreach (var step in $"\n{code.TrimEnd()}".Split("\n$ ")[1..]) await ExpectAsync(shell, home, step.Split('\n'));
            }

            var logins = await File.ReadAllTextAsync(home["massif-guide/logins.jsonl"]);
            Assert.Contains("\"user.name\":\"reader\"", logins, StringComparison.Ordinal);
            Assert.DoesNotContain("refunds", await File.ReadAllTextAsync(home["massif-guide/messages.jsonl"]), StringComparison.Ordinal);
        }
        finally
        {
            shell.Kill(entireProcessTree: true);
            await shell.WaitForExitAsync();
        }
    }

    [Fact]
    public void The_few_blocks_that_are_not_run_are_valid_command_lines()
    {
        var skipped = Blocks().FindAll(block => block.Groups["skip"].Success);
        Assert.InRange(skipped.Count, 1, 5);
        var code = string.Concat(skipped.Select(block => block.Groups["code"].Value)).Replace("\\\n", "", StringComparison.Ordinal);
        Assert.All(code.TrimEnd().Split('\n'), line =>
        {
            Assert.StartsWith("massif ", line, StringComparison.Ordinal);
            var arguments = CommandLineParser.SplitCommandLine(line).Skip(1).ToArray();
            var parsed = CommandLine.Create().Parse(arguments);
            Assert.Empty(parsed.Errors);
            Assert.Null(UnknownArguments.Find(parsed, arguments));
        });
    }

    /// <summary>Returns the shell blocks of all pages, in the order of the numbers in their titles.</summary>
    private static List<Match> Blocks() =>
    [
        .. Directory.GetFiles(Folder, "*.md").Select(File.ReadAllText)
            .OrderBy(page => page.Split('.')[0].Length).ThenBy(page => page, StringComparer.Ordinal)
            .SelectMany(page => Block().Matches(page)),
    ];

    private static async Task<string> RunAsync(Process shell, TemporaryDirectory home, string code)
    {
        home.Write("step", code);
        var file = home.Write("output", "");
        await shell.StandardInput.WriteLineAsync(". ~/step </dev/null >~/output 2>&1; echo done");
        var reply = await shell.StandardOutput.ReadLineAsync().WaitAsync(Wait.Hang);
        var output = await File.ReadAllTextAsync(file);
        if (reply is null) Assert.Fail($"{code}\nfailed:\n{output}{await shell.StandardError.ReadToEndAsync()}");
        return output;
    }

    private static Task ExpectAsync(Process shell, TemporaryDirectory home, string[] step)
    {
        var output = "";
        return Wait.UntilAsync(
            async () =>
            {
                output = await RunAsync(shell, home, $"if {step[0]}; then echo succeeded; fi");
                return step.Skip(1).Append("succeeded").All(line => HasLine(output, line));
            },
            () => $"The guide shows:\n{string.Join('\n', step)}\nThe command printed:\n{output}");
    }

    private static bool HasLine(string output, string expected)
    {
        // Each word has its own two spaces, so that "... 4 ..." matches only the word 4, and a separate "..." also matches nothing.
        var words = Words(expected).Select(word => word == "..." ? ".*" : $" {string.Join(".*", word.Split("...").Select(Regex.Escape))} ");
        var pattern = $"^{string.Concat(words)}$";
        return output.Split('\n').Any(line => Regex.IsMatch($" {string.Join("  ", Words(line))} ", pattern));

        static string[] Words(string line) => line.Split([' ', '\r'], StringSplitOptions.RemoveEmptyEntries);
    }

    [GeneratedRegex("(?ms)^(?<skip><!-- not run: [^\n]+ -->\n)?```(?<kind>sh|bash|console)\n(?<code>.*?)^```")]
    private static partial Regex Block();
}
