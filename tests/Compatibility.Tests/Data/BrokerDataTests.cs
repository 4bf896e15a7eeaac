using System.Formats.Tar;
using System.IO.Compression;
using System.Text;
using Massif.Broker;
using Massif.Broker.Queues;
using Massif.Broker.Sessions;
using Massif.Domain;
using Massif.Reb.Registers;
using Massif.Storage;

namespace Massif.Compatibility.Tests.Data;

/// <summary>Messages and sessions expire after 30 days, so their stores are opened directly instead of by running nodes.</summary>
[Trait(TestLoad.Name, TestLoad.Cpu)]
public sealed class BrokerDataTests
{
    public static TheoryData<string> Releases => [.. Corpus.ReleasesWith("messages.txt")];

    [Theory]
    [MemberData(nameof(Releases))]
    public void The_queued_messages_follow_the_cursor_of_the_stored_session(string release)
    {
        var disk = Load(release, "dom/nodes/gateway1/data/");
        var domain = DomainDescription.Parse(Encoding.UTF8.GetString(Load(release, "dom/nodes/gateway1/").Content("domain.yaml"))).Domain!;
        var context = new BrokerContext(new(
            domain, domain.Gateways[0].Index, new(), new FakeLinks(), disk, null, null!,
            (_, _) => ("", []), 1, new()));
        var store = new MessageStore(context);
        var session = SessionFormat.Read(Assert.Single(new SessionLog(disk).Values), context, store)!;
        Assert.Equal(("dam", "panel"), (session.Client, session.ClientId));

        var (queued, cursor, address) = (new List<string>(), session.Readers[Lane.Bulk].Cursor, default(RecordAddress));
        for (; store.Logs[Lane.Bulk].Find(cursor, ref address) is { } block; cursor = block.End)
            queued.AddRange(block.Messages.Select(message => Encoding.UTF8.GetString(block.PayloadOf(message).Span)));
        Assert.Equal(Corpus.Lines(release, "messages.txt"), queued);

        // That release could also have stored a subscription whose condition is invalid today.
        var (where, stored) = ($"user.name IN ({string.Join(", ", Enumerable.Repeat("\"a*\"", 65))})", session.Saved!);
        Assert.Null(ContentFilter.Parse(where, "events", Query.PatternBudget.Unlimited(), out _));
        using var data = new MemoryStream();
        using var writer = new BinaryWriter(data);
        writer.Write([.. stored.Data.Span, (byte)0]);
        writer.Write("events");
        writer.Write(where);
        var loaded = SessionFormat.Read(stored with { Data = data.ToArray() }, context, store);
        Assert.Contains(loaded!.Subscriptions.All, one => one.Where?.Text == where);
    }

    [Theory]
    [MemberData(nameof(Releases))]
    public void The_registers_of_the_cores_have_the_session(string release)
    {
        var session = Assert.Single(new SessionLog(Load(release, "dom/nodes/gateway1/data/")).Values);
        var stored = Assert.Single(new RegisterLog(Load(release, "dom/nodes/core1/data/"), null!, default).Values);
        Assert.Equal(session.Data.ToArray(), stored.Value.Value.Data.ToArray());
    }

    private static MemoryDisk Load(string release, string directory)
    {
        var disk = new MemoryDisk();
        using var archive =
            new TarReader(new GZipStream(File.OpenRead(Corpus.PathOf(release, "domain.tar.gz")), CompressionMode.Decompress));
        while (archive.GetNextEntry() is { } entry)
        {
            if (entry.DataStream is null || !entry.Name.StartsWith(directory, StringComparison.Ordinal)) continue;
            var bytes = new byte[entry.Length];
            entry.DataStream.ReadExactly(bytes);
            disk.Replace(entry.Name[directory.Length..], bytes);
        }

        return disk;
    }
}
