using Massif.Cep;
using Massif.Domain;
using Massif.Replicated.Alarms;
using Massif.Replicated.Attestations;
using Massif.Replicated.Audit;
using Massif.Replicated.Casework;
using Massif.Replicated.Commands;
using Massif.Replicated.Custody;
using Massif.Replicated.Decisions;
using Massif.Replicated.Detection;
using Massif.Replicated.Diversity;
using Massif.Replicated.Epochs;
using Massif.Replicated.Evidence;
using Massif.Replicated.Feeds;
using Massif.Replicated.Fleet;
using Massif.Replicated.Holds;
using Massif.Replicated.Intel;
using Massif.Replicated.Ledgers;
using Massif.Replicated.Level1;
using Massif.Replicated.Losses;
using Massif.Replicated.Outages;
using Massif.Replicated.Policies;
using Massif.Replicated.Renewals;
using Massif.Replicated.Rules;
using Massif.Replicated.Scans;
using Massif.Replicated.Schedules;
using Massif.Replicated.Signing;
using Massif.Replicated.Tables;
using Massif.Replicated.Time;
using Massif.Replicated.Tokens;
using Massif.Replicated.Topics;
using Massif.Replicated.Users;
using Massif.Replicated.Workspace;
using Massif.Telemetry;

namespace Massif.Replicated;

/// <summary>The ordered applications of a replica. Their state is a function of the total order, so it is equal on all.</summary>
public sealed class ReplicatedState : ReplicatedParts
{
    /// <summary>Creates the applications without state.</summary>
    /// <param name="domain">The domain in its current epoch.</param>
    /// <param name="rules">The rules until an operator decides others.</param>
    /// <param name="feed">The feed, which stores its entries on this replica.</param>
    /// <param name="counters">The metrics.</param>
    /// <param name="ledger">Stores the leaves of the ledger on this replica; null to keep none.</param>
    public ReplicatedState(DomainDescription domain, RuleSet rules, AgreedFeed feed, Counters counters, ILedgerStore? ledger = null)
        : base(domain, counters, feed)
    {
        var authorizer = new Authorizer(domain, () => People.List, () => Groups.Current);
        // A module can use those above it. Their order here does not affect the checkpoint.
        Add(ReplicatedHolds.Create(this));
        Add(ReplicatedEpochs.Create(this));
        Add(ReplicatedUsers.Create(this));
        Add(ReplicatedUsers.CreateGroups(this));
        Add(ReplicatedTokens.Create(this));
        foreach (var module in ReplicatedLedgers.Create(this, () => feed.Position, ledger, alarm => Correlation.OnAlarm(alarm)))
            Add(module);
        Add(ReplicatedAudit.Create(this));
        Add(ReplicatedAttestations.Create(this));
        Add(ReplicatedSigning.Create(this));
        Add(ReplicatedTopics.CreateRetained(this));
        Add(ReplicatedTopics.Create(this));
        Add(ReplicatedFeeds.Create(this, feed));
        Add(ReplicatedAlarms.Create(this));
        Add(ReplicatedCommands.Create(this, authorizer));
        Add(ReplicatedFleet.Create(this));
        Add(ReplicatedCustody.Create(this));
        Add(ReplicatedEvidence.Create(this));
        Add(ReplicatedAssets.Create(this, assets => Policy.CheckAssets(assets)));
        Add(ReplicatedAlarms.CreateIncidents(this, feed.Add));
        Add(ReplicatedPolicies.Create(this, authorizer));
        Add(ReplicatedRules.CreateParts(this));
        Add(ReplicatedDetection.Create(this, rules, feed));
        Add(ReplicatedCasework.Create(this, feed));
        Add(ReplicatedIntel.Create(this, name => Get<AgreedTables>().Current.Find(name) is not null));
        Add(ReplicatedTables.Create(this));
        Add(ReplicatedRules.Create(this, ReplicatedSchedules.SourcesOf(this).Check));
        Add(ReplicatedRules.CreateTuning(this));
        Add(ReplicatedSchedules.Create(this, feed));
        Add(ReplicatedOutages.Create(this));
        Add(ReplicatedTime.Create(this));
        Add(ReplicatedOutages.CreateDivergence(this));
        Add(ReplicatedRenewals.Create(this));
        Add(ReplicatedDiversity.Create(this));
        Add(ReplicatedScans.Create(this));
        Add(ReplicatedWorkspace.Create(this));
        Add(ReplicatedLosses.Create(this, feed));
        Complete(
            authorizer, domain.Has(Feature.Receipts) ? null : new Level1ReplayCheck(Triage, Commands),
            context => Find<LedgerQuotas>()?.Check(context.Decision, context.Time));
    }
}
