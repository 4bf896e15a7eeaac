namespace Massif.Admin;

/// <summary>All checks, in the order in which they run and are shown.</summary>
internal static class CheckList
{
    /// <summary>Gets them.</summary>
    public static IReadOnlyList<IDomainCheck> All { get; } =
    [
        new ReplicaCheck(),
        new HistoryCheck(),
        new VersionCheck(),
        new ReleaseCheck(),
        new RuleCheck(),
        new VoteCheck(),
        new ClockCheck(),
        new CertificateCheck(),
        new DiskCheck(),
        new RetentionCheck(),
        new ColdStoreCheck(),
        new BackupCheck(),
        new LinkCheck(),
        new PathCheck(),
        new MemberCheck(),
        new LossCheck(ofSites: false),
        new LossCheck(ofSites: true),
        new ClusterCheck(),
        new DiversityCheck(),
        new OrganizationCheck(),
        new CustodyCheck(),
        new OutageCheck(),
        new RenewalCheck(),
        new BlockingCheck(),
        new GeoIpCheck(),
        new FleetCheck(),
        new EvidenceCheck(),
        new SigningCheck(),
        new EventCheck(),
        new OrderCheck(), // After EventCheck, whose events it follows.
        new OutputCheck(),
    ];
}
