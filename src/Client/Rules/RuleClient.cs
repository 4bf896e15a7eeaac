using Massif.Configuration;
using Massif.Contracts;

namespace Massif.Client;

/// <summary>Reads rule files, whether they were decided plain, compressed or in parts.</summary>
public static class RuleClient
{
    /// <summary>Returns the current rule file, which is empty while the cores use their own; null if it is unknown.</summary>
    public static async Task<string?> GetRuleFileAsync(this VotingClient client, CancellationToken cancel) =>
        await client.GetRulesAsync(cancel) is { } decided ? await client.GetRuleFileAsync(decided, cancel) : null;

    /// <summary>Returns the file that a decided text stands for; null if no core has one of its parts.</summary>
    /// <remarks>The text names the hash of each part, so one core's response is enough. All cores share the work.</remarks>
    public static async Task<string?> GetRuleFileAsync(this VotingClient client, string decided, CancellationToken cancel)
    {
        if (RulePartList.HashesIn(decided) is not [_, ..] hashes) return PackedText.Unpack(decided, out _) ?? decided;
        var texts = new string?[hashes.Length];
        var cores = client.Connections;
        using var finished = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        await Task.WhenAll(cores.Select((core, index) => DownloadAsync(core, index * hashes.Length / cores.Length)));
        cancel.ThrowIfCancellationRequested();
        return texts.Contains(null) ? null : string.Concat(texts);

        // A core continues with the shares of the others, so that one that hangs or lies delays nothing.
        async Task DownloadAsync(ReplicaConnection core, int first)
        {
            for (var step = 0; step < hashes.Length; step++)
            {
                var index = (first + step) % hashes.Length;
                if (texts[index] is not null) continue;
                if (await GetPartAsync(core, hashes[index], client.Options.LongestTimeout, finished.Token) is not { } text) return;
                texts[index] = text;
            }

            await finished.CancelAsync();
        }
    }

    private static async Task<string?> GetPartAsync(ReplicaConnection core, string hash, TimeSpan limit, CancellationToken cancel)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        timeout.CancelAfter(limit);
        try
        {
            using var document = (await core.AskAsync(RulePartApi.Part.PathFor(new(hash)), timeout.Token)).Document;
            var packed = ApiJson.TryRead<RulePartResponse>(document?.RootElement)?.Text ?? "";
            return RuleFilePart.Decompress(packed, out _) is { } part && part.Hash == hash ? part.Text : null;
        }
        catch (OperationCanceledException)
        {
            return null;
        }
    }
}
