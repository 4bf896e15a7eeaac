using System.Text;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Edge.Fleet;
using Massif.Reb.Overlay;
using Massif.Replicated.Fleet;
using static System.FormattableString;

namespace Massif.Simulation;

/// <summary>Changes a configuration and enrolls more agents than a token allows, while Byzantine cores lie about it (A1 to A4).</summary>
internal sealed class FleetScenario(DomainWorld world, Prng prng) : Driver
{
    private const int Uses = 3;
    private const string Target = "group/web", Forged = "forged";

    private readonly byte[] _secret = new byte[32];
    private readonly Dictionary<FleetLink, FleetView> _views = [];
    private readonly List<FleetResponse> _old = [];

    public static Scenario Definition { get; } = new(
        "Fleet",
        "As CommandsInEpochs, with central configurations and agents that enroll.",
        (settings, prng) => CommandsInEpochsScenario.Draw(settings, prng)
            .WithDriver("fleet", (world, choices) => new FleetScenario(world, choices)));

    private List<FleetState> States =>
        [.. world.CorrectCores.Select(core => core.Host?.State.Get<AgreedFleet>().Current).OfType<FleetState>()];

    public override void Begin() => PlanNext();

    public override void Next()
    {
        PlanNext();
        if (NextEdit() is { } edit) world.DriverOf<CommandOrders>().Submit(edit);
    }

    public override Lie CreateLie(ByzantineLinks links, Prng liar) => (_, frame) =>
    {
        if (!links.TryOpen(frame, out var envelope) || envelope.Content != EnvelopeContent.FleetResponse) return null;
        links.Send(envelope.Content, FalseResponse(links.Core, envelope.Body), envelope.Destination(0));
        return true;
    };

    private void PlanNext() => world.ScheduleTurn(prng.Between(1, 2 * CommandOrders.MeanPause), this);

    private SignedText? NextEdit()
    {
        var (name, edges) = (Invariant($"agent-{prng.Below(100)}"), world.Edges.Cast<LineEdge>().ToList());
        foreach (var edge in edges) edge.Fleet?.Enroll(Enrollment.Sign(_secret, name, FleetManifest.HashOf(name)));
        if (States.MaxBy(one => one.Version) is not { } state) return null;
        var (revision, second) = (state.Newest(Target)?.Revision ?? 0, (SimulatedClock.WallStart + world.Time.Now) / VirtualTime.Second);
        if (world.HasHealed && revision > 0) return null;
        var edit = state.Roster.Invitations.IsEmpty
            ? new FleetEdit(Invite: new(Enrollment.InvitationOf(_secret), edges[0].Name, "web", Uses, DateTimeOffset.MaxValue))
            : new(new ConfigurationEdit(Target, revision, Invariant($"{revision + 1}")));
        return world.Kit.Sign(world.Domain, DecisionKind.Fleet, second, edit.ToString());
    }

    /// <summary>Returns a Byzantine core's response. All such cores forge the same manifest.</summary>
    private byte[] FalseResponse(CoreProcess core, ReadOnlySpan<byte> body)
    {
        var response = ApiJson.TryRead<FleetResponse>(body)!;
        _old.Add(response);
        if (response.Offer?.Manifest is not { } real) response = new(Text: Encoding.UTF8.GetBytes(Forged));
        else if (prng.OneIn(3)) response = prng.Pick(_old);
        else if (prng.OneIn(3)) response = new(new(real, [new(core.Name, new byte[StatementSigner.SignatureLength])]));
        else
        {
            var manifest = real with { Version = long.MaxValue, Configurations = [] };
            response = new(new(manifest, [new(core.Name, core.Epoch.Keys.SignerOf(core.Index).Sign(manifest.Statement()))]));
        }

        return Encoding.UTF8.GetBytes(ApiJson.Write(response));
    }

    public override void OnTurnEnded(LineEdge edge)
    {
        var link = edge.Fleet!;
        link.IsActive = true;
        var before = _views.GetValueOrDefault(link);
        if (link.View is not { Certificate.Manifest: var manifest } view || ReferenceEquals(view, before)) return;
        _views[link] = view;
        var isAgreed = manifest.Configurations.All(one => view.Texts[one.Sha256] == Invariant($"{one.Revision}"));
        Demand.That(isAgreed && manifest.Version < long.MaxValue, "OnlyAgreed", $"{edge.Name} has a forged configuration");
        Demand.That(manifest.IsAfter(before?.Certificate.Manifest), "NeverOlder", $"{edge.Name} goes back to {manifest.Version}");
        var isProven = manifest.Epoch != edge.Domain.Epoch || view.Certificate.IsValidIn(edge.Domain);
        Demand.That(isProven, "AgentsCanVerify", $"{edge.Name} has no valid certificate");
        Demand.That(view.Roster.Agents.Length <= Uses, "TokenUses", $"{view.Roster.Agents.Length} agents have used one token");
    }

    public override string? Missing()
    {
        if (States is not [{ Roster.Agents.Length: Uses, Configurations.Count: > 0 } state, ..]) return "the fleet is incomplete";
        var behind = world.Edges.Cast<LineEdge>().FirstOrDefault(edge => edge.Fleet?.View?.Certificate.Manifest.Version != state.Version);
        return behind is null ? null : $"{behind.Name} lacks the fleet's state";
    }
}
