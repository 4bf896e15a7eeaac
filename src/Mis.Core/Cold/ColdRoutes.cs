using System.Text;
using Massif.Archive;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Api;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Core.Cold;

/// <summary>Serves <see cref="ColdApi"/>.</summary>
/// <remarks>The function returns null while the archive is not open. It and the service are null for a core without one.</remarks>
internal sealed class ColdRoutes(ApiRouter api, Func<DomainTenant, EventArchive?>? find, ColdServices? service)
{
    private const int MaxUploadBytes = 2 * 1024 * 1024;

    private static DateTimeOffset Now => TimeProvider.System.GetUtcNow();

    public void Map()
    {
        Map(ColdApi.Objects, (call, archive) =>
        {
            var page = archive.Cold!.ListWithDamage(call.Request.Channel ?? "", (ulong)call.Request.Last).Take(ColdApi.PageSize);
            var response = new ColdListResponse([.. page.Select(entry => entry.ToLine())], archive.Cold.Needs(Now))
            {
                Unneeded = call.Request.Last == 0 ? ColdPeers.ListUnneeded(archive.Cold, Now) : null,
            };
            return api.SendJsonAsync(call.Context, response, call.Cancel);
        });
        Map(ColdApi.Offload, async (call, archive) =>
        {
            var remaining = service!.Offload(archive.Cold!, call.Request.Position); // First, so that the archive stays behind the feed.
            var (next, _) = await api.Model.OpenJournal().FindAsync(null, call.Cancel);
            var response = new OffloadResponse((long)next - 1, service.WithTenants(service.Default.Report(archive.Cold!)), remaining);
            await api.SendJsonAsync(call.Context, response, call.Cancel);
        });
        Map(ColdApi.Confirm, (call, archive) =>
            api.SendJsonAsync(call.Context, service!.Default.Confirm(archive.Cold!, call.Request.Run), call.Cancel));
        Map(ColdApi.Restore, (call, archive) => RestoreAsync(call.Context, archive, call.Request));
    }

    // The seals could confirm the entries only after a download, so an administrator's word counts only in the epoch of a restore.
    private async Task RestoreAsync(HttpContext context, EventArchive archive, ColdRestoreRequest request)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted);
        timeout.CancelAfter(TimeSpan.FromMinutes(2));
        if (!StateAttestation.IsRestore(await api.Model.QueryAsync(state => state.Domain, timeout.Token)))
            throw new InvalidDataException("this epoch did not begin with a restore");
        var entries = Encoding.UTF8.GetString((await RequestBody.ReadAsync(context, MaxUploadBytes, timeout.Token)).Span).Split('\n')
            .Select(line => ColdObject.Parse(line) ?? throw new InvalidDataException("the body is malformed")).ToList();
        if (archive.Range.Last < entries[0].Last) throw new IOException("the archive has not reached this position");
        if (await RestoredObjects.AdoptAsync(archive, entries, request, Now, timeout.Token) is { } missing)
            throw new InvalidDataException($"the cold object {missing.Name} is missing from its store, or altered");
        context.Response.StatusCode = StatusCodes.Status202Accepted;
    }

    private void Map<TRequest, TResponse>(ApiEndpoint<TRequest, TResponse> endpoint, Func<ApiCall<TRequest>, EventArchive, Task> handle)
        where TRequest : class
        where TResponse : class => api.Map(endpoint, async call =>
        {
            try
            {
                var archive = find?.Invoke(call.Scope.Tenant);
                if (!api.Trust.Has(Feature.ColdTier)) await FailAsync(StatusCodes.Status404NotFound, ColdApi.NeedsUpgrade);
                else if (service is null || archive is { Cold: null })
                    await FailAsync(StatusCodes.Status404NotFound, "it has no cold tier; set core.archive.cold in its node.yaml");
                else await handle(call, archive ?? throw new IOException("its archive is not open"));
            }
            catch (Exception failure) when (failure is IOException or InvalidDataException && !call.Context.Response.HasStarted)
            {
                var status = failure is InvalidDataException ? StatusCodes.Status409Conflict : StatusCodes.Status503ServiceUnavailable;
                await FailAsync((failure as BadHttpRequestException)?.StatusCode ?? status, failure.Message);
            }

            Task FailAsync(int status, string message) => ApiAnswers.ErrorAsync(call.Context, status, message);
        });
}
