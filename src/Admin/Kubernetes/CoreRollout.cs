using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using Massif.Domain;
using Massif.Hosting;

namespace Massif.Admin;

/// <summary>Evicts outdated cores in turn. Each has its own StatefulSet for its keys, so Kubernetes would restart all at once.</summary>
internal sealed class CoreRollout(HttpClient api, string space)
{
    private const string Account = "/var/run/secrets/kubernetes.io/serviceaccount";

    public static async Task RunAsync(IReadOnlyList<string> ids, Action<string> report, CancellationToken cancel)
    {
        if (!Directory.Exists(Account)) throw Failure.Invalid($"{Account} does not exist: only the Helm chart runs this command.");
        using var handler = ClusterTrust.CreateHandler($"{Account}/ca.crt");
        using var api = HttpClients.Create(TimeSpan.FromSeconds(30), handler);
        api.BaseAddress = new("https://kubernetes.default.svc");
        var rollout = new CoreRollout(api, await File.ReadAllTextAsync($"{Account}/namespace", cancel));
        for (var last = ""; ; await Task.Delay(TimeSpan.FromSeconds(2), cancel))
        {
            api.DefaultRequestHeaders.Authorization = new("Bearer", await File.ReadAllTextAsync($"{Account}/token", cancel));
            if (await rollout.StepAsync(ids, cancel) is not { } state) return;
            if (state != last) report(last = state);
        }
    }

    /// <summary>Returns what it did or waits for; null when all cores are current and ready.</summary>
    private async Task<string?> StepAsync(IReadOnlyList<string> ids, CancellationToken cancel)
    {
        try
        {
            var cores = await Task.WhenAll(ids.Select(id => ReadAsync(id, cancel)));
            var unready = Array.FindAll(cores, core => !core.IsReady);
            // An unready core may need this very change, as in a rollback.
            if (Array.Find(unready is [] ? cores : unready, core => core.OutdatedUid is not null) is not { } next)
                return unready is [] ? null : $"waiting for {string.Join(", ", unready.Select(core => core.Id))}";
            var eviction = $$"""
                {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "{{next.Id}}-0"},
                 "deleteOptions": {"preconditions": {"uid": "{{next.OutdatedUid}}"} } }
                """;
            using var body = new StringContent(eviction, Encoding.UTF8, "application/json");
            using var response = await api.PostAsync(PathOf("api/v1", $"pods/{next.Id}-0/eviction"), body, cancel);
            return response.IsSuccessStatusCode
                ? $"restarting {next.Id}"
                : $"cannot restart {next.Id} yet: {await response.Content.ReadAsStringAsync(cancel)}";
        }
        catch (Exception error) when (error is HttpRequestException or TaskCanceledException && !cancel.IsCancellationRequested)
        {
            return $"waiting for the API server: {error.GetBaseException().Message}";
        }
    }

    private async Task<CorePod> ReadAsync(string id, CancellationToken cancel)
    {
        var set = await GetAsync(PathOf("apis/apps/v1", $"statefulsets/{id}"), cancel);
        var pod = await GetAsync(PathOf("api/v1", $"pods/{id}-0"), cancel);
        if (pod?["metadata"] is not { } metadata || metadata["deletionTimestamp"] is not null || set?["status"] is not { } status
            || (long?)status["observedGeneration"] != (long?)set["metadata"]?["generation"])
            return new(id, false, null);
        var ready = pod["status"]?["conditions"]?.AsArray().FirstOrDefault(one => (string?)one?["type"] == "Ready");
        var isCurrent = (string?)metadata["labels"]?["controller-revision-hash"] == (string?)status["updateRevision"];
        return new(id, (string?)ready?["status"] == "True", isCurrent ? null : (string?)metadata["uid"]);
    }

    private Uri PathOf(string group, string name) => new($"{group}/namespaces/{space}/{name}", UriKind.Relative);

    private async Task<JsonNode?> GetAsync(Uri path, CancellationToken cancel)
    {
        using var response = await api.GetAsync(path, cancel);
        if (response.StatusCode == HttpStatusCode.NotFound) return null;
        return JsonNode.Parse(await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync(cancel));
    }

    private sealed record CorePod(string Id, bool IsReady, string? OutdatedUid);
}
