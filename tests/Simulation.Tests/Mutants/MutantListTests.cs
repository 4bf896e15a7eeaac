namespace Massif.Simulation.Tests.Mutants;

/// <summary>Mutants run in the deep tier. These tests compile nothing, and report at once when a change breaks a patch.</summary>
public sealed class MutantListTests
{
    private static readonly Mutant[] OfSimulation =
    [
        .. MutantList.Cores, .. HostMutantList.Hosts, .. EpochMutantList.Epoch, .. OutputMutantList.Outputs, .. PairMutantList.Pairs,
        .. CommandMutantList.Commands, .. OverloadMutantTests.Mutants, ChainMutants.OfSimulation,
        ProcessMutants.OfSimulation, .. PathMutants.OfSimulation, .. RetentionMutantTests.Mutants, .. TimeMutantTests.Mutants,
        .. RefillMutants.Mutants, .. FleetMutants.OfSimulation, .. ColdStoreMutantTests.Mutants,
    ];

    [Fact]
    public void No_two_mutants_have_one_name() => Assert.Distinct(OfSimulation.Select(mutant => mutant.Name));

    [Fact]
    public void Every_patch_matches_its_source_exactly_once()
    {
        Mutant[] all =
        [
            .. OfSimulation, .. CommandMutants.OfCores, .. CommandMutants.OfEdges, .. ForwardingMutants.Mutants, .. HostTestMutants.Mutants,
            .. DiversityMutants.Mutants, .. IncidentMutants.Mutants,
            .. ApprovalMutants.Mutants, .. ClockMutants.Mutants, .. PathMutants.OfChoice, .. PathMutants.OfCoding,
            .. CaseworkMutants.Mutants,
            .. GroupMutants.Mutants,
            .. WriteOffMutants.Mutants,
            .. AssetMutants.Mutants, .. RightsMutants.Mutants, .. TokenMutants.Mutants, .. FleetMutants.Mutants,
            .. PolicyMutants.Mutants, .. EvidenceMutants.Mutants,
            .. CustodyMutants.Mutants,
            .. IntelMutants.Mutants, .. ScanMutants.Mutants, .. QuietMutants.Mutants,
            .. InteractionMutants.Mutants, .. OrderMutants.Mutants, .. DecisionMutants.Mutants, .. StatementMutants.Mutants,
            .. RestrictionMutants.Mutants, .. RenewalMutants.Mutants,
            .. TypedFieldMutants.Mutants, .. SliceMutants.Mutants, .. TuningMutants.Mutants, .. FuelMutants.Mutants,
            .. TimingMutants.Mutants, .. ChainMutants.Mutants, ChainMutants.OfSequence,
            .. OnDemandMutants.Mutants, .. LedgerMutants.Mutants, .. ColdVouchingMutants.Mutants, .. ShorteningMutants.Mutants,
            .. RareColdMutants.Mutants,
            .. LedgerQuotaMutants.Mutants, .. TimeResetMutants.Mutants,
            .. AttestationMutants.Mutants, .. CatchUpMutants.Mutants, .. SigningMutants.Mutants,
            .. AuditMutants.Mutants, .. BrokerMutants.Mutants, .. RegisterMutants.Mutants, .. ProcessMutants.Mutants,
        ];
        Assert.All(all, mutant =>
        {
            foreach (var file in mutant.Patches.GroupBy(patch => patch.File))
            {
                var source = MutantCompiler.Read(file.Key);
                Assert.NotEqual(source, file.Aggregate(source, (text, patch) => MutantCompiler.Replace(mutant, patch, text)));
            }
        });
    }
}
