using Massif.Contracts;

namespace Massif.Mis.Core.Api;

/// <summary>The operations that a warden may call. None of them returns events or pieces of records.</summary>
internal static class WardenAccess
{
    private static readonly ApiEndpoint[] Endpoints =
    [
        StatusApi.Status,
        RenewalApi.State,
        RenewalApi.Permit,
        DiversityApi.Get,
        LedgerApi.Status,
        DecisionApi.Submit,
        DecisionApi.NextDescription,
        DecisionApi.Chain,
        CustodyApi.State,
        BackupApi.Transfer,
        BackupApi.Reply,
        SigningApi.Get,
        EvidenceApi.Status,
    ];

    public static bool Allows(ApiEndpoint endpoint) => Endpoints.Contains(endpoint);
}
