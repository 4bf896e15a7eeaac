using Massif.Cep;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Hosting;
using Massif.Hosting.Members;
using Massif.Reb.Protocol;

namespace Massif.Mis.Core.Members;

/// <summary>Gives batches to the members of a core, and takes what they find.</summary>
/// <remarks>What a member does not answer in time is not asked again: the core finds it by itself.</remarks>
internal sealed class MatchLeader : IMemberRole
{
    private const string NoKey = $"is rejected: its key is not in {MemberList.FileName}";
    private const int WithOneMost = 64; // Batches that wait at one member; beyond that it would be too late anyway.
    private static readonly TimeSpan SilentAfter = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan RulesAgainAfter = TimeSpan.FromSeconds(10); // Thousands take time to compile.

    private readonly MemberSystem _system;
    private readonly MatchByMembers _matches;
    private readonly TimeProvider _time;
    private readonly Member[] _members;
    private readonly Dictionary<ulong, Asked> _asked = [];
    private ulong _last = Nonces.Next(); // A late answer to the core's last process fits no question of this one.
    private int _turn; // Position of the member that was asked last.

    /// <summary>Makes it.</summary>
    /// <param name="system">Sends its messages.</param>
    /// <param name="matches">Gets what members find.</param>
    /// <param name="members">The members.</param>
    /// <param name="time">The monotonic time.</param>
    public MatchLeader(MemberSystem system, MatchByMembers matches, IEnumerable<MemberAddress> members, TimeProvider time) =>
        (_system, _matches, _time, _members) = (system, matches, time, [.. members.Select(member => new Member(member))]);

    private TimeSpan Now => _time.GetElapsedTime(0);

    /// <summary>Gives a batch to the member that has least to do.</summary>
    public void Ask(WantedMatches wanted)
    {
        var (now, free, before) = (Now, default(Member), _turn);
        for (var i = 1; i <= _members.Length; i++) // In turns, if they have equally much to do.
        {
            var member = _members[(before + i) % _members.Length];
            if (!member.Helps(wanted.Rules.Number, now) || member.Waiting >= (free?.Waiting ?? WithOneMost)) continue;
            (free, _turn) = (member, (before + i) % _members.Length);
        }

        if (free is null) return;
        free.Waiting++;
        _asked.Add(++_last, new(free, wanted.Batch, wanted.Rules, now));
        _system.Send(free.Address, MatchMessages.OfBatch(_last, wanted.UnpackedLength, wanted.Payload));
    }

    /// <inheritdoc />
    public void Take(MemberMessage message, HostPort from)
    {
        if (Array.Find(_members, one => one.Address == from) is not { } member) return;
        member.Heard = Now;
        switch (message.Kind)
        {
            case MatchMessages.Ready:
                member.Rules = message.Number;
                if (message.Body.Length == 1) member.Load = message.Body.Span[0];
                if (message.Number != _matches.Rules.Number) SendRules(member);
                break;
            case MatchMessages.OtherRules:
                member.Refused = message.Number;
                break;
            case MatchMessages.Matches when _asked.Remove(message.Number, out var asked):
                asked.Member.Waiting--;
                if (BatchMatches.Read(message.Body.Span, asked.Rules.Rules, asked.Rules.Channels.Length) is not { } found) break;
                member.Batches++;
                _matches.Found(asked.Batch, asked.Rules.Number, found);
                break;
        }
    }

    /// <inheritdoc />
    public void OnTick()
    {
        var (now, rules) = (Now, _matches.Rules.Number);
        foreach (var member in _members) _system.Send(member.Address, new(MatchMessages.Ping, rules, default));
        foreach (var (number, asked) in _asked) // An answer can also be lost while the member goes on.
            if (now - asked.At > MatchMessages.AnswerWithin && _asked.Remove(number)) asked.Member.Waiting--;
        _matches.Ready = Array.Exists(_members, member => member.Helps(rules, now)) ? Post : null;
        _matches.Members =
        [
            .. _members.Select(member => member.Status(rules, now, _system.ShowsOtherKey(member.Address))),
            .. _system.Strangers.Select(one => new MemberReport(one.Name, one.Host, NoKey, 0, 0)),
        ];
    }

    private void Post(WantedMatches wanted) => _system.Post(() => Ask(wanted));

    private void SendRules(Member member)
    {
        var rules = _matches.Rules;
        if (member.Sent == rules.Number && Now - member.SentAt < RulesAgainAfter) return;
        (member.Sent, member.SentAt) = (rules.Number, Now);
        _system.Send(member.Address, MatchMessages.OfRules(rules.Number, rules.Rules, rules.Text, rules.Channels));
    }

    private sealed record Asked(Member Member, InstanceId Batch, NumberedRules Rules, TimeSpan At);

    private sealed class Member(MemberAddress address)
    {
        public HostPort Address => address.Address;

        public TimeSpan? Heard { get; set; }

        public ulong Rules { get; set; } // The number of those that it has.

        public ulong Refused { get; set; }

        public ulong Sent { get; set; }

        public TimeSpan SentAt { get; set; }

        public int Waiting { get; set; }

        public int Load { get; set; }

        public long Batches { get; set; }

        public bool IsSilent(TimeSpan now) => Heard is not { } heard || now - heard > SilentAfter;

        public bool Helps(ulong rules, TimeSpan now) => Rules == rules && !IsSilent(now);

        public MemberReport Status(ulong rules, TimeSpan now, bool showsOtherKey)
        {
            var trouble = IsSilent(now) ? showsOtherKey ? "has a key that differs from members.yaml" : "does not answer"
                : Rules == rules ? null
                : Refused == rules ? "runs a different build"
                : "reads the rules";
            return new(address.Id, address.Address.ToString(), trouble, trouble is null ? Load : 0, Batches);
        }
    }
}
