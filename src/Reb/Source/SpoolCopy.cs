using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Storage;
using Massif.Storage.Marks;
using Massif.Telemetry;

namespace Massif.Reb.Source;

/// <summary>What one machine of a paired edge keeps of a spool of the other one: the same bytes under the same numbers (P3).</summary>
public sealed class SpoolCopy
{
    private readonly StreamId _stream;

    private SpoolCopy(StreamId stream, Spool spool) => (_stream, Spool, Durable) = (stream, spool, spool.Newest);

    /// <summary>Gets its incarnation.</summary>
    public ulong Incarnation => Spool.Incarnation;

    /// <summary>Gets the highest seq in it.</summary>
    public ulong Newest => Spool.Newest;

    /// <summary>Gets the highest durable seq; those below it are durable here, or at the replicas.</summary>
    public ulong Durable { get; private set; }

    /// <summary>Gets whether it has no room.</summary>
    public bool IsFull => Spool.IsFull;

    /// <summary>Gets how many batches wait here for the replicas.</summary>
    public ulong Waiting => Spool.Newest + 1 - Spool.Oldest;

    /// <summary>Gets the source marks of its batches.</summary>
    public MarkTable Marks => Spool.Marks;

    /// <inheritdoc cref="Spool.Purges" />
    public PurgeSchedule Purges => Spool.Purges;

    internal Spool Spool { get; }

    /// <summary>Returns how the file names begin for each incarnation of a stream that is not in use.</summary>
    public static IEnumerable<string> ListOthers(IDisk disk, StreamClass streamClass, IEnumerable<ulong> used)
    {
        var name = Spool.NameOf(streamClass);
        return Spool.IncarnationsOf(disk, name).Except(used).Select(incarnation => Spool.NameOf(name, incarnation));
    }

    /// <summary>Opens the copies of a stream that a disk has, oldest first.</summary>
    /// <param name="parts">Those of the edge, with the part of the disk for copies.</param>
    /// <param name="own">The source of this machine for this stream.</param>
    /// <param name="damages">Gets what is wrong with damaged ones, whose files stay for the operator.</param>
    public static IEnumerable<SpoolCopy> OpenAll(SourceParts parts, SourceHost own, ICollection<string> damages)
    {
        var name = Spool.NameOf(own.Incarnation.Stream.Class);
        foreach (var incarnation in Spool.IncarnationsOf(parts.Disk, name))
        {
            var spool = new Spool(parts.Disk, name, incarnation, LimitsOf(parts), own.Syncs, new Counters());
            if (spool.Damage is { } damage) damages.Add(damage);
            else yield return new(own.Incarnation.Stream, spool);
        }
    }

    /// <summary>Begins a copy.</summary>
    /// <param name="parts">Those of the edge, with the part of the disk for copies.</param>
    /// <param name="own">The source of this machine for this stream.</param>
    /// <param name="incarnation">The incarnation of the other machine.</param>
    /// <param name="released">The seq before the first batch.</param>
    public static SpoolCopy Begin(SourceParts parts, SourceHost own, ulong incarnation, ulong released)
    {
        var name = Spool.NameOf(own.Incarnation.Stream.Class);
        return new(own.Incarnation.Stream, new(parts.Disk, name, incarnation, LimitsOf(parts), own.Syncs, new Counters(), released))
        {
            Durable = 0,
        };
    }

    /// <summary>Adds the next batch. False if the bytes are not that batch: the other machine is faulty or has another version.</summary>
    public bool TryAppend(ulong seq, ReadOnlyMemory<byte> initial, SourceMark[] marks)
    {
        var bytes = initial.Length + (marks is [] ? 0 : sizeof(int) + ((long)marks.Length * MarkList.MarkBytesMax));
        if (bytes > RecordLog.BodyBytesMax || !InitialMessage.TryRead(initial.Span, out var message)) return false;
        var instance = message.Header.Instance;
        if (instance.Incarnation != new StreamIncarnation(_stream, Incarnation) || instance.Seq != seq || seq != Newest + 1) return false;
        Spool.Append(seq, initial.ToArray(), message.Header.WallNanoseconds, marks);
        return true;
    }

    /// <summary>The replicas have everything up to this seq.</summary>
    public void Release(ulong upTo)
    {
        if (upTo >= Spool.Oldest) Spool.Release(Math.Min(upTo, Newest));
    }

    /// <summary>Ends a turn: everything added in it is synced once.</summary>
    public void EndTurn() => Spool.EndTurn();

    /// <summary>The disk has finished a sync.</summary>
    public void OnSynced(long ticket) => Durable = Math.Max(Durable, Spool.OnSynced(ticket));

    /// <summary>Deletes it.</summary>
    public void Delete(IDisk disk) => Spool.Delete(disk, Spool.NameOf(_stream.Class), Incarnation);

    private static SpoolLimits LimitsOf(SourceParts parts) => new(parts.SpoolLimitBytes, parts.StopAtFreePercent);
}
