using System.Buffers;
using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Diagnostics;
using Massif.Cep;
using Massif.Configuration;
using Massif.Hosting.Members;
using Massif.Replicated.Rules;

namespace Massif.Mis.Core.Members;

/// <summary>A member's part of correlation: it finds the matches of the batches that its core sends.</summary>
/// <remarks>It has no state but the rules. So its core can lose it at any time, and has it back when it answers again.</remarks>
/// <param name="system">Sends its messages.</param>
/// <param name="build">What <see cref="MatchMessages.Build"/> is.</param>
/// <param name="watch">Notices when the core does not ask; null if nobody wants to know.</param>
internal sealed class MatchWorker(MemberSystem system, string build, CoreWatch? watch = null) : IMemberRole
{
    private Compiled? _rules;
    private long _busy; // Of all threads, in ticks of the stopwatch.
    private (long Time, long Busy) _told = (Stopwatch.GetTimestamp(), 0);

    /// <inheritdoc />
    public void Take(MemberMessage message, HostPort from)
    {
        watch?.OnHeard();
        switch (message.Kind)
        {
            case MatchMessages.Ping:
                Answer(from);
                break;
            case MatchMessages.Rules:
                Use(message, from);
                break;
            case MatchMessages.Batch when _rules is { } rules:
                // The core limits how many wait for a thread.
                var came = Stopwatch.GetTimestamp();
                ThreadPool.UnsafeQueueUserWorkItem(_ => Find(message, from, rules, came), null);
                break;
        }
    }

    /// <inheritdoc />
    public void OnTick() => watch?.OnTick();

    private void Answer(HostPort core)
    {
        var (time, busy) = (Stopwatch.GetTimestamp(), Interlocked.Read(ref _busy));
        var load = 100 * (busy - _told.Busy) / (Math.Max(1, time - _told.Time) * Environment.ProcessorCount);
        _told = (time, busy);
        system.Send(core, MatchMessages.OfReady(_rules?.Number ?? 0, (int)load));
    }

    private void Use(MemberMessage message, HostPort core)
    {
        _rules = null;
        var (digest, ofCore, channels, text) = MatchMessages.ReadRules(message.Body.Span);
        if (ofCore == build && RuleFile.Parse("rules", text, new()) is { } rules && rules.Digest.AsSpan().SequenceEqual(digest))
        {
            _rules = new(message.Number, rules, [.. channels]);
            Answer(core);
        }
        else
        {
            system.Send(core, new(MatchMessages.OtherRules, message.Number, default));
        }
    }

    private void Find(MemberMessage message, HostPort core, Compiled rules, long came)
    {
        if (Stopwatch.GetElapsedTime(came) > MatchMessages.AnswerWithin) return; // The core waits no longer, and sends others.
        var began = Stopwatch.GetTimestamp();
        if (!rules.Free.TryTake(out var matcher)) matcher = new(rules.Rules, rules.Channels);
        var (length, payload) = MatchMessages.ReadBatch(message.Body);
        var (found, bytes) = (new BatchMatches(), new ArrayBufferWriter<byte>());
        matcher.FindPacked(payload.Span, length, found);
        rules.Free.Add(matcher);
        found.Write(bytes);
        system.Send(core, new(MatchMessages.Matches, message.Number, bytes.WrittenMemory));
        Interlocked.Add(ref _busy, Stopwatch.GetTimestamp() - began);
    }

    private sealed record Compiled(ulong Number, RuleSet Rules, ImmutableArray<string> Channels)
    {
        public ConcurrentBag<EventMatcher> Free { get; } = []; // As many as threads have worked at the same time.
    }
}
