using Massif.Domain;
using Massif.Replicated.Attestations;
using Massif.Replicated.Ledgers;

namespace Massif.Compatibility.Recorder;

/// <summary>A warden announces starts, the cores see another one, and a reader has the alarm sealed early.</summary>
internal static class StartScenario
{
    public static void Run(Scenario s)
    {
        s.Start();
        s.Change(Samples.WithWardens(s.Domain));
        s.Post("warden/core1", StartIds.Topic, "0123456789ab ba9876543210");
        s.Post("warden/core1", StartIds.Topic, "malformed", Outcome.Rejected);
        s.Post("core/core1", StartIds.Topic, "0123456789ab", Outcome.Rejected);
        s.Cut("the block closes", 60);

        s.Confirm(s.State.Get<AgreedStarts>().StandingOf(s.Domain.Find("core1")!, s.Time)!.Statement);
        s.Expect(s.Host.Correlation.Store.Alarms == 1, "an alarm about the start");
        s.Restore();
        s.Confirm(s.State.Get<AgreedLedger>().SealRequest!.Value);
    }
}
