using System.Security.Cryptography;
using System.Text;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Inputs.Collections;
using Massif.Mis.Edge.Settings;
using Massif.Mis.Edge.Tests.Inputs;

namespace Massif.Mis.Edge.Tests.Commands;

/// <summary>Runs of collections, with real programs.</summary>
public sealed class CollectionTests : IDisposable
{
    private readonly TemporaryDirectory _directory = new();
    private readonly MessageSink _sink = new();

    [Fact]
    public async Task Each_line_becomes_a_message_with_the_id_of_the_command()
    {
        var result = await RunAsync("printf '%s\\n\\nlast' \"$1\"");
        Assert.Equal(new("ports", 0x2a, true, "2 lines collected"), result);
        Assert.Equal(["one; argument", "last"], _sink.Texts);
        Assert.Equal(["ports", "000000000000002a"], _sink.Messages[0].Known!.Labels.Select(one => Encoding.UTF8.GetString(one.Value.Span)));
    }

    [Fact]
    public async Task A_failure_is_reported_with_its_cause_and_keeps_the_output()
    {
        var result = await RunAsync("echo part; echo denied >&2; exit 3");
        Assert.Equal((false, $"{_directory["ports"]} exited with code 3: denied; 1 line collected"), (result.HasSucceeded, result.Detail));
    }

    [Fact]
    public async Task A_changed_program_is_not_run()
    {
        var result = await RunAsync("echo ran", new('0', 64));
        Assert.Contains("does not match the configured digest", result.Detail, StringComparison.Ordinal);
        Assert.Empty(_sink.Texts);
    }

    [Fact]
    public async Task A_link_to_a_program_with_another_name_is_not_run()
    {
        File.CreateSymbolicLink(_directory["ports"], _directory.Write("tools", ""));
        Assert.Contains($"is a link to {_directory["tools"]}", (await RunAsync("echo ran")).Detail, StringComparison.Ordinal);
        Assert.Empty(_sink.Texts);
    }

    [Theory]
    [InlineData(2, 10_001, CollectionOutput.LinesMax, 2)]
    [InlineData(1_000, 2_000, 1_048, 952_000)]
    public async Task Output_beyond_the_limits_is_counted(int length, int count, int kept, long dropped)
    {
        var output = new CollectionOutput();
        using var stream = new MemoryStream(Encoding.ASCII.GetBytes(string.Concat(Enumerable.Repeat("\n".PadLeft(length, 'x'), count))));
        await output.ReadAsync(stream);
        var (lines, beyond) = output.Take();
        Assert.Equal((kept, dropped), (lines.Count, beyond));
    }

    public void Dispose() => _directory.Dispose();

    private async Task<CollectionResult> RunAsync(string script, string? hash = null)
    {
        var file = _directory.Write("ports", $"#!/bin/sh\n{script}\n");
        hash ??= Convert.ToHexStringLower(SHA256.HashData(await File.ReadAllBytesAsync(file)));
        var result = new TaskCompletionSource<CollectionResult>(TaskCreationOptions.RunContinuationsAsynchronously);
        var commands = new InputCommands { Collected = result.SetResult };
        var options = new CollectionOptions("ports", file, hash) { Arguments = ["one; argument"], Timeout = Wait.Hang };
        using var input = options.Create(new(0, _sink, TimeProvider.System) { Commands = commands });
        using var stop = new CancellationTokenSource();
        var run = input.RunAsync(stop.Token);
        commands.RequestsFor("ports").Writer.TryWrite(0x2a);
        await result.Task.WaitAsync(Wait.Hang);
        await stop.CancelAsync();
        await run;
        return await result.Task;
    }
}
