using System.Collections.Immutable;
using Massif.Hosting.Members;
using Massif.Mis.Core.Preparation;
using Massif.Replicated.Detection;
using Massif.Replicated.Preparation;

namespace Massif.Mis.Core.Tests.Preparation;

/// <summary>One member with the code of production, which responds at once unless a test interferes.</summary>
internal sealed class FakeMembers : IMembers
{
    private IMemberWorker? _worker;

    public ReadOnlyMemory<byte> Setup { get; private set; }

    public int Requests { get; private set; }

    /// <summary>Gets or sets what becomes of its correct reply.</summary>
    public Func<MemberReply, Task<MemberReply>> Transmit { get; set; } = Task.FromResult;

    /// <summary>Gets or sets the names under which it replies in turn, if a test needs several members.</summary>
    public ImmutableArray<MemberState> Listed { get; set; } = [];

    public bool CanRoute { get; set; } = true;

    public bool CanPlace => false;

    /// <summary>Makes this the only member of a core without local workers.</summary>
    public BatchWorkers Join(Correlation core, string ownRules = "")
    {
        var wait = new MemberWait(TimeProvider.System, () => { });
        var workers = new BatchWorkers(_ => work => work(), count: 0, this, Exclude, ownRules, wait);
        core.Prepared.Workers = workers;
        return workers;
    }

    public void Exclude(string member) => CanRoute = false;

    public void Configure(ReadOnlyMemory<byte> setup) => (Setup, _worker) = (setup, null);

    public Task<MemberReply> RouteAsync(ReadOnlyMemory<byte> request, TimeSpan timeout) =>
        RoutePreferringAsync(_ => true, request, timeout);

    public Task<MemberReply> RoutePreferringAsync(Func<string, bool> isPreferred, ReadOnlyMemory<byte> request, TimeSpan timeout)
    {
        var names = Listed.Select(member => member.Id).Where(isPreferred).DefaultIfEmpty("m1").ToList();
        Requests++;
        _worker ??= new PreparationWork().Prepare(Setup)();
        return Transmit(new(names[Requests % names.Count], _worker.Process(request)));
    }

    public Task<MemberReply> PlaceAsync(ulong key, ReadOnlyMemory<byte> request, TimeSpan timeout) => throw new NotSupportedException();

    public Task<MemberReply> AskAsync(string member, ReadOnlyMemory<byte> request, TimeSpan timeout) => throw new NotSupportedException();
}

/// <summary>Like a member, it knows neither lists nor disabled rules, and its results travel as bytes. It compiles nothing.</summary>
internal sealed class InstantMember : IBatchWorkers
{
    private MatchSetup? _setup;

    public void Use(MatchSetup setup) => _setup = setup.ToPlain();

    public IBatchJob Start(Events.PackedBatch batch, ImmutableArray<OutputFilter> outputs)
    {
        var response = new PreparationWorker(_setup!).Respond(new(batch, outputs));
        return new Job(MemberResponse.Read(response.Span, _setup!, outputs));
    }

    private sealed record Job(PreparedBatch? Result) : IBatchJob
    {
        public bool TryCancel() => false;

        public void End()
        {
        }
    }
}
