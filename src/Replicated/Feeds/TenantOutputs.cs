using System.Buffers;
using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Wire;
using Massif.Replicated.Framework;

namespace Massif.Replicated.Feeds;

/// <summary>The outputs of a tenant other than the default one. The feed numbers them, so no two tenants share a number.</summary>
internal sealed class TenantOutputs(DomainDescription domain, AgreedFeed feed)
    : StoredState("outputs", Format, domain.FeatureLevel), IOrderedApplication, IOutputStore
{
    private static readonly StateFormat Format = new StateFormat()
        .With<State>("text version outputs")
        .With<NumberedOutput>("name number revision start");

    private static readonly State Initial = new(OutputList.Empty.Text, 0, []);

    private State _state = Initial;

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
