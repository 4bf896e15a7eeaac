using System.Collections.Concurrent;
using System.Security.Cryptography.X509Certificates;
using Massif.Configuration;
using Massif.Domain;
using Massif.Hosting.Members;
using Massif.Mis.Core.Members;
using Massif.Provisioning;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;

namespace Massif.Mis.Core.Tests.Members;

/// <summary>A member that is not asked says why, and its core says who is refused.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class CoreWatchTests : IDisposable
{
    private readonly FreePorts _ports = new();
    private readonly FakeTimeProvider _time = new();
    private readonly KeptLog _ofCore = new(), _ofMember = new();
    private readonly X509Certificate2 _ownOfCore, _own;
    private readonly MemberAddress _core, _member;

    public CoreWatchTests()
    {
        (_ownOfCore, _core) = MemberTests.NewMachine("core1", _ports);
        (_own, _member) = MemberTests.NewMachine("m1", _ports);
    }

    public void Dispose()
    {
        _ownOfCore.Dispose();
        _own.Dispose();
        _ports.Dispose();
    }

    [Fact]
    public async Task A_removed_member_and_its_core_both_say_that_it_is_refused()
    {
        await using var member = StartMember();
        await SaysAsync(_ofMember, $"core1 does not respond at {_core.Address}; m1 starts working as soon as it does");

        await using (var core = StartCore())
        {
            await SaysAsync(_ofMember, "core1 rejects m1: its members.yaml does not have the key of m1.");
            await SaysAsync(_ofCore, "rejected m1 at 127.0.0.1: its key is not in members.yaml.");
            Assert.Contains(("m1", "127.0.0.1"), core.Strangers);
        }

        await using var again = StartCore(_member);
        await SaysAsync(_ofMember, "core1 is using this member again");
        Assert.Empty(again.Strangers);
        Assert.Single(_ofCore.Lines);
    }

    private MemberSystem StartMember() => MemberSystem.Start(
        _member.Address,
        _own,
        [_core],
        system => new MatchWorker(system, MatchMessages.Build, new(new("m1", _member.Address, _core), system, _ofMember, _time)));

    private MemberSystem StartCore(params MemberAddress[] members) =>
        MemberSystem.Start(_core.Address, _ownOfCore, members, system => new Asks(system, members), logger: _ofCore);

    private Task SaysAsync(KeptLog log, string text) => Wait.UntilAsync(
        () =>
        {
            _time.Advance(TimeSpan.FromMilliseconds(300));
            return Task.FromResult(log.Lines.Any(line => line.StartsWith(text, StringComparison.Ordinal)));
        },
        () => $"\"{text}\" is missing. There is: {string.Join('|', log.Lines)}");

    private sealed class Asks(MemberSystem system, MemberAddress[] members) : IMemberRole
    {
        public void Take(MemberMessage message, HostPort from)
        {
            // The answers do not matter.
        }

        public void OnTick()
        {
            foreach (var member in members) system.Send(member.Address, new(MatchMessages.Ping, 1, default));
        }
    }

    private sealed class KeptLog : ILogger
    {
        public ConcurrentQueue<string> Lines { get; } = [];

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter) =>
            Lines.Enqueue(formatter(state, exception));
    }
}
