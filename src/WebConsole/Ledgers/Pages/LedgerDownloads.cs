using System.Text;
using Massif.Cep;
using Massif.Contracts;
using Massif.Ledger;
using Massif.WebConsole.Access;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Massif.WebConsole.Ledgers.Pages;

/// <summary>Sends the two files that <c>massif verify</c> needs.</summary>
internal static class LedgerDownloads
{
    /// <summary>Adds the routes.</summary>
    public static void Map(IEndpointRouteBuilder web)
    {
        web.MapGet("/ledger/policy", (UserLedger ledger, CancellationToken cancel) =>
            SendAsync("ledger.policy", () => ledger.GetPolicyAsync(cancel)));
        web.MapGet("/ledger/proof/{id}", SendProofAsync);
    }

    private static async Task<IResult> SendProofAsync(
        string id, UserLedger ledger, CurrentUser user, ConsoleAudit audit, CancellationToken cancel)
    {
        if (!AlarmId.TryParse(id, out var alarm))
            return Results.Text("This is not the ID of an alarm.\n", statusCode: StatusCodes.Status400BadRequest);
        audit.Record(user, AuditAction.Proof, ("alarm", alarm.ToString()));
        return await SendAsync($"{alarm}.tlog-proof", async () => (await ledger.ProveAsync(alarm, cancel)).ToString());
    }

    private static async Task<IResult> SendAsync(string name, Func<Task<string>> read)
    {
        try
        {
            return Results.File(Encoding.UTF8.GetBytes(await read()), "text/plain; charset=utf-8", name);
        }
        catch (LedgerGapException missing)
        {
            return Results.Text($"Not available: {missing.Message}\n", statusCode: StatusCodes.Status404NotFound);
        }
    }
}
