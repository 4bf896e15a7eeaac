using Massif.Mis.Edge.Enforcement;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge.Tests.Commands;

/// <summary>The commands of an edge on a disk that loses power at any moment.</summary>
public sealed class CommandLogTests
{
    [Fact]
    public void After_a_crash_the_log_has_what_was_synced_and_perhaps_what_came_next()
    {
        for (var seed = 0; seed < 200; seed++)
        {
            var random = new Random(seed);
            var (disk, synced, index) = (new MemoryDisk(), 0, 0L);
            var log = new CommandLog(disk);
            var known = new List<string> { Of(log) };
            for (var step = 0; step < 60; step++)
            {
                if (log.State.Commands.Count > 0 && random.Next(3) == 0)
                    log.AddEnd(log.State.Commands.Values.ElementAt(random.Next(log.State.Commands.Count)).Id, CommandOutcome.Expired);
                else Change(log, random, ++index, isLong: seed % 100 == 0);
                known.Add(Of(log));
                if (random.Next(4) == 0)
                {
                    disk.Sync(0);
                    synced = known.Count - 1;
                }

                if (random.Next(12) != 0) continue;
                disk = disk.Crash(random);
                log = new(disk);
                Assert.Null(log.Damage);
                var found = known.FindIndex(synced, one => one == Of(log));
                Assert.True(found >= 0, $"seed {seed}, step {step}: {Of(log)} was never the state since the last sync");
                known.RemoveRange(found + 1, known.Count - found - 1);
                synced = found;
            }
        }
    }

    /// <summary>What is not certain must not take effect; the cores have the commands.</summary>
    [Fact]
    public void Damaged_commands_do_not_count_and_the_log_goes_on()
    {
        var disk = new MemoryDisk();
        var log = new CommandLog(disk);
        for (var index = 1; index < 9; index++) Change(log, new(index), index, isLong: false);
        disk.Flip(Assert.Single(disk.Files), (int)disk.LengthOf(disk.Files[0]) / 2);
        log = new(disk);
        Assert.NotNull(log.Damage);
        Assert.Same(CommandState.Empty, log.State);
        Change(log, new(1), 20, isLong: false);
        disk.Sync(0);
        var again = new CommandLog(disk);
        Assert.Null(again.Damage);
        Assert.Equal(Of(log), Of(again));
    }

    private static void Change(CommandLog log, Random random, long index, bool isLong)
    {
        var (before, value) = (log.State, isLong ? new string('x', 1_000) : "x");
        var changed = Enumerable.Range(0, random.Next(1, isLong ? 700 : 5)).Select(i => new EdgeCommand(
            (ulong)((index * 1_000) + i), CommandKind.Deny, $"10.0.{i}.{random.Next(4)}", value, index, false)).ToList();
        var removed = before.Commands.Keys.Except(changed.Select(one => one.Target)).Where(_ => isLong || random.Next(3) == 0).ToList();
        var change = new CommandChange(false, changed, removed);
        log.Add(before.With(1, index, change), change);
    }

    private static string Of(CommandLog log) =>
        $"{log.State.Epoch} {log.State.Index} {log.State.Digest} "
            + string.Join(',', log.Ended.OrderBy(one => one.Key).Select(one => $"{one.Key:x} {one.Value}"));
}
