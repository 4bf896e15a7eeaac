using System.Buffers;
using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Wire;
using Massif.Replicated.Framework;
using Massif.Replicated.Preparation;

namespace Massif.Replicated.Feeds;

/// <summary>The outputs of a tenant other than the default one. The feed numbers them, so no two tenants share a number.</summary>
internal sealed class TenantOutputs(DomainDescription domain, AgreedFeed feed, WorkLog work)
    : StoredState("outputs", Format, domain.FeatureLevel), IOrderedApplication, IOutputStore
{
    private static readonly StateFormat Format = new StateFormat()
        .With<State>("text version outputs")
        .With<NumberedOutput>("name number revision start");

    private static readonly State Initial = new(OutputList.Empty.Text, 0, []);

    private State _state = Initial;
    private (OutputList? Of, long Steps) _cost;

    public OutputList Outputs { get; private set; } = OutputList.Empty;

    public long OutputsVersion => _state.Version;

    public AgreedOutputs Agreed => feed.Agreed with
    {
        Keys = [.. _state.Outputs.Select(one => (new OutputKey(one.Number, one.Revision), one.Start))],
        Text = _state.Text,
        Version = (ulong)_state.Version,
        Tenant = domain.Tenant.Number,
    };

    public void Replace(OutputList outputs, long version)
    {
        _state = new(outputs.Text, version, feed.Number(outputs, Outputs, _state.Outputs));
        Outputs = outputs;
        feed.PlanFrontiers(domain.Tenant.Number, outputs);
    }

    /// <summary>Charges the worst case of the conditions, which the cores evaluate for each event while they forward it.</summary>
    public void Apply(in BatchHeader header, ReadOnlyMemory<byte> payload)
    {
        if (!ReferenceEquals(_cost.Of, Outputs)) _cost = (Outputs, OutputCondition.StepsPerByteOf(Outputs, domain.FeatureLevel));
        if (_cost.Steps > 0) work.Add(domain.Tenant.Number, _cost.Steps * header.UnpackedLength);
    }

    public override void Snapshot(IBufferWriter<byte> destination)
    {
        if (_state.Version > 0) Json.Write(destination, _state);
    }

    protected override void Read(ReadOnlySpan<byte> state, StateJson json)
    {
        _state = state.IsEmpty ? Initial : json.Read<State>(state);
        feed.OutputChanges++;
        Outputs = OutputList.Parse("outputs", _state.Text, new()) ?? throw new FormatException("This version cannot read the outputs.");
    }

    private sealed record State(string Text, long Version, IReadOnlyList<NumberedOutput> Outputs);
}
