using System.Security.Cryptography;
using Massif.Contracts;
using Massif.Mis.Edge.Enforcement;
using Massif.Mis.Edge.Enforcement.Enforcers;
using Massif.Mis.Edge.Settings;
using Microsoft.Extensions.Logging.Abstractions;

namespace Massif.Mis.Edge.Tests.Enforcers.Programs;

/// <summary>Accounts with a real program. Each list goes to a new runner, as after a restart.</summary>
public sealed class SuspendTests : IDisposable
{
    private const string Blocks = "block: [add, '{address}']\nunblock: [remove, '{address}']\n";
    private const string Suspends = "suspend: [lock, '{account}']\nresume: [unlock, '{account}']\n";

    private readonly string _directory = Directory.CreateTempSubdirectory("massif-suspend-").FullName;

    public SuspendTests() => File.WriteAllText(Program, $"#!/bin/sh\necho \"$@\" >>{Program}.log\n[ \"$2\" != ghost ]\n");

    private string Program => Path.Combine(_directory, "program");

    private string[] Runs => File.ReadAllLines(Program + ".log");

    [Fact]
    public async Task An_account_is_resumed_when_its_last_command_ends()
    {
        await ApplyAsync(Suspends, Account("alice", 1), Account("alice", 2));
        await ApplyAsync(Suspends, Account("alice", 2));
        Assert.Equal(["lock alice"], Runs);
        await ApplyAsync(Suspends);
        Assert.Equal(["lock alice", "unlock alice"], Runs);
    }

    [Fact]
    public async Task A_program_receives_only_the_kinds_that_it_opts_into()
    {
        var result = await ApplyAsync(Suspends, Account("ghost", 1), Account("ghost", 2));
        Assert.Equal(["1", "2", "block"], result.Failures.Keys.Order());
        Assert.Null(result.AppliedBy);
        await ApplyAsync(Blocks, Account("bob", 3));
        Assert.Equal(["lock ghost", "add 192.0.2.7"], Runs);
    }

    [Fact]
    public async Task An_account_is_not_resumed_while_it_is_suspended_in_another_case()
    {
        await ApplyAsync(Suspends, Account("alice", 1), Account("Alice", 2));
        await ApplyAsync(Suspends, Account("Alice", 2));
        Assert.DoesNotContain("unlock alice", Runs);
        await ApplyAsync(Suspends);
        Assert.Equal(["unlock Alice", "unlock alice"], Runs.Skip(2).Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task A_suspension_that_the_configuration_cannot_end_is_reported_until_it_can()
    {
        await ApplyAsync(Suspends, Account("alice", 1));
        Assert.Equal(["1"], (await ApplyAsync(Blocks, Account("alice", 1))).Failures.Keys);
        Assert.Equal(["1"], (await ApplyAsync(Blocks)).Failures.Keys);
        Assert.Empty((await ApplyAsync(Blocks + Suspends)).Failures);
        Assert.Equal("unlock alice", Runs[^1]);
    }

    [Theory]
    [InlineData("suspend: [lock]", "resume")]
    [InlineData("suspend: ['{address}']\nresume: [unlock]", "{address}")]
    [InlineData("block: ['{account}']\nunblock: [remove]", "{account}")]
    public void Incomplete_or_mixed_arguments_are_errors(string yaml, string error) =>
        Assert.Contains(error, Assert.Single(Read(yaml).Errors), StringComparison.Ordinal);

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    private static SuspendedAccount Account(string name, int hours) => new(name, DateTimeOffset.UtcNow.AddHours(hours), $"{hours}", "");

    private (EnforcerOptions Options, IReadOnlyList<string> Errors) Read(string yaml) => SettingsOf.Kind(
        "programs", $"name: test\nrun: {Program}\nsha256: {Convert.ToHexString(SHA256.HashData(File.ReadAllBytes(Program)))}\n{yaml}");

    private async Task<EnforcementResult> ApplyAsync(string yaml, params SuspendedAccount[] accounts)
    {
        EnforcementResult? last = null;
        using var stop = new CancellationTokenSource();
        await using var runner = new EnforcerRunner(
            [Read(yaml).Options], _directory, new(), result => last = result, NullLogger.Instance, TimeProvider.System);
        Block block = new(AddressRange.Parse("192.0.2.7", out _)!.Value, DateTimeOffset.UtcNow.AddHours(1), "block", "");
        runner.Enforce(1, [block], new([], accounts));
        var running = runner.Services.Single().RunAsync(stop.Token);
        await Wait.UntilAsync(() => last is { Number: 1, Unfinished.Count: 0 });
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
        return last!;
    }
}
