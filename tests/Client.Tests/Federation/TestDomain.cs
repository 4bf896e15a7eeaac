using System.Text;
using Massif.Archive;
using Massif.Archive.Sql;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Query.Tables;

namespace Massif.Client.Tests;

/// <summary>Four cores with an archive of numbered batches. A batch has the same events and IDs in every domain that has it.</summary>
public sealed class TestDomain : IAsyncDisposable
{
    public const int BatchEvents = 5;

    private readonly string _directory = Scratch.CreateDirectory("massif-domain-").FullName;
    private readonly List<IDisposable> _owned = [];
    private FakeOrder _order = null!;

    public TestReplicas Cores { get; private set; } = null!;

    public static async Task<TestDomain> StartAsync(IEnumerable<int> batches, Action<EventDraft, int>? change = null)
    {
        var domain = new TestDomain();
        domain.Cores = await TestReplicas.StartAsync(archive: domain.Archive(batches, change), isNewest: true);
        domain._order = new(domain.Cores.Domain.With(new DomainOperator("operator", OperatorRole.Admin, null!)));
        foreach (var replica in domain.Cores.Replicas) replica.Order = domain._order;
        return domain;
    }

    /// <summary>Returns a client. With a number of events, it cuts searches into slices of that size.</summary>
    public NamedDomain As(string name, int? sliceEvents = null, Func<ClientOptions, ClientOptions>? change = null)
    {
        var options = Cores.Options with { MergeSql = SqlMerge.RunAsync };
        if (sliceEvents is { } size) options = options with { SlicedFromEvents = 1, MergedFromEvents = 1, MaxSliceEvents = size };
        var client = new VotingClient(change?.Invoke(options) ?? options);
        _owned.Add(client);
        return new(name, client);
    }

    public void SetOwners(string team)
    {
        var table = LookupTable.Create("owners", ["ip", "team"], [["192.0.2.1", team], ["192.0.2.2", "ops"]]);
        var text = TableEdit.Plan(new(0, [], []), table.Name, table.Revision, table.Content)[0].ToText();
        Assert.Null(_order.Force(new(DecisionKind.Tables, 1, "operator", DateTimeOffset.UtcNow, text, default)));
    }

    /// <summary>Returns an archive in which the events of neighboring batches take turns in time.</summary>
    public EventArchive Archive(IEnumerable<int> batches, Action<EventDraft, int>? change = null, ulong firstPosition = 1)
    {
        var archive = new EventArchive(new(Path.Combine(_directory, $"a{_owned.Count}"), Days: 1) { IsColumnar = true, UnitEvents = 50 });
        _owned.Add(archive);
        var position = firstPosition;
        if (position > 1) archive.SkipTo(position);
        foreach (var number in batches)
        {
            var batch = Batch(number, change);
            archive.Add(new(position, 0, "edge1", 7, (ulong)number, new(batch, batch.Length)));
            archive.Commit(++position);
        }

        for (var step = 0; step < 4; step++) archive.Exchange(DateTimeOffset.UnixEpoch);
        return archive;
    }

    public async ValueTask DisposeAsync()
    {
        await Cores.DisposeAsync();
        _owned.ForEach(one => one.Dispose());
        Directory.Delete(_directory, recursive: true);
    }

    private static byte[] Batch(int number, Action<EventDraft, int>? change)
    {
        var (builder, draft) = (new BatchBuilder(), new EventDraft());
        for (var i = 0; i < BatchEvents; i++)
        {
            var serial = (number * BatchEvents) + i;
            draft.Reset(Encoding.UTF8.GetBytes($"login {serial}"));
            (draft.TimeObserved, draft.Count) = ((1_000L + number) * 1_000_000_000, 1);
            draft.Time = ((5L * number) + (i * 6)) * 1_000_000_000;
            draft.SetText(EventField.Message, draft.Raw.ToArray());
            draft.SetText(EventField.UserName, Encoding.UTF8.GetBytes($"user{serial * serial % 11}"));
            Assert.True(IpAddress.TryParse(Encoding.UTF8.GetBytes($"192.0.2.{serial % 7}"), out var address));
            draft.SetAddress(EventField.SourceAddress, address);
            draft.AddAttribute("took"u8, serial * 37 % 101);
            change?.Invoke(draft, serial);
            Assert.True(builder.TryAdd(draft));
        }

        return builder.Build();
    }
}
