using System.Text;
using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;
using Massif.Reb.Protocol;
using static System.FormattableString;

namespace Massif.Client;

/// <summary>The copy of the ledger on one core.</summary>
/// <param name="Core">The ID of the core.</param>
/// <param name="Cosigns">Whether it cosigns the checkpoint in question.</param>
/// <param name="Report">What it says about its copy; null if it did not respond.</param>
public sealed record CoreCopy(string Core, bool Cosigns, LedgerReport? Report)
{
    /// <summary>Gets whether it has reached the checkpoint, and has checked its copy.</summary>
    public bool IsCurrent => Cosigns && Report?.IncompleteFiles is not null;
}

/// <summary>A holder of the ledger.</summary>
/// <param name="Holder">Its entry in the domain description.</param>
/// <param name="Report">What it last said about its copy; null if no core has a report.</param>
public sealed record HolderStatus(DomainOperator Holder, HolderReport? Report);

/// <summary>Reads the ledger of a domain. It trusts only checkpoints that f + 1 cores have cosigned, and what they prove.</summary>
/// <param name="client">The connections to the cores.</param>
/// <param name="domain">The description with the keys of the cores.</param>
/// <remarks>The methods throw <see cref="LedgerGapException"/> with the reason if the cores cannot provide something.</remarks>
public sealed class LedgerClient(VotingClient client, DomainDescription domain)
{
    /// <summary>How a core whose copy is complete begins to say that it lacks an ID.</summary>
    public const string NoSuchId = "the ledger has no alarm or event with this ID";

    private const int EndorsedHeadsMax = 8; // A faulty holder can endorse trees that do not exist.

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100), SealTimeout = TimeSpan.FromSeconds(20);

    /// <summary>Gets the cores as sources of tiles and bodies.</summary>
    public IReadOnlyList<ILedgerSource> Cores { get; } = [.. client.Connections.Select(core => new CoreLedgerSource(core))];

    /// <summary>Gets a callback for the name of a core that returned false data, and what the data was.</summary>
    public Action<string, string>? OnFalseData { get; init; }

    /// <summary>Gets a callback for a result that is valid but may be out of date.</summary>
    public Action<string>? OnWarning { get; init; }

    /// <summary>Gets whether the client reads in a tenant, which gets proofs from the cores but no tiles or bodies.</summary>
    public bool IsOfTenant => client.Options.Tenant != DomainTenant.DefaultName;

    /// <summary>Returns the newest checkpoint. It has the open block sealed, to cover everything ordered before the call.</summary>
    public async Task<Checkpoint> GetCheckpointAsync(CancellationToken cancel)
    {
        var began = TimeProvider.System.GetTimestamp();
        var reports = await GetReportsAsync(new(), cancel);
        var covering = Math.Max(1, client.Options.Votes.Highest(reports.Select(one => one.CoveringSize)));
        for (var isFirst = true; ; isFirst = false)
        {
            if (await CollectNewestAsync(reports, covering, cancel) is { } checkpoint) return checkpoint;
            if (TimeProvider.System.GetElapsedTime(began) > SealTimeout) throw NoCheckpoint(reports);
            if (!isFirst) await Task.Delay(Pause, cancel); // The cores may respond at once, without the seal.
            reports = await GetReportsAsync(new(covering), cancel);
        }
    }

    /// <summary>Returns the newest checkpoint without waiting for the open block.</summary>
    public async Task<Checkpoint> PollCheckpointAsync(CancellationToken cancel)
    {
        var reports = await GetReportsAsync(new(), cancel);
        return await CollectNewestAsync(reports, 1, cancel) ?? throw NoCheckpoint(reports);
    }

    /// <summary>Returns every holder of the domain with its newest report, whose signature is verified.</summary>
    public async Task<IReadOnlyList<HolderStatus>> GetHoldersAsync(CancellationToken cancel)
    {
        var holders = DomainPolicy.HoldersOf(domain);
        if (holders.Count == 0) return [];
        var reports = (await AskAllAsync(LedgerApi.Holders.Path, cancel))
            .Select(one => one.Response.Bytes is { } json ? ApiJson.TryRead<HolderReports>(json) : null)
            .SelectMany(one => one?.Reports.Take(holders.Count) ?? [])
            .Distinct().Select(text => HolderReport.Open(text, domain)).OfType<HolderReport>().ToList();
        return [.. holders.Select(own => new HolderStatus(own, reports.Where(one => one.Holder == own.Id).MaxBy(one => one.Time)))];
    }

    /// <summary>Sends the signed report of a holder to all cores.</summary>
    public async Task<IReadOnlyList<PostAnswer>> SubmitAsync(string report, CancellationToken cancel)
    {
        var body = Encoding.UTF8.GetBytes(report);
        return await SendAllAsync(
            (core, end) => core.PostAsync(LedgerApi.Endorse.Path, body, end), core => new(core, false, "no response"), cancel);
    }

    /// <summary>Returns the next description of a recovery after which fewer than f + 1 of the known cores respond; else null.</summary>
    /// <remarks>
    /// One core's word is not enough, because a signed description may never have been adopted. Its new cores prove that it was.
    /// </remarks>
    public async Task<SignedText?> FindRecoveryAsync(CancellationToken cancel)
    {
        var known = await AskAllAsync(DecisionApi.NextDescription.PathFor(new(domain.Epoch)), cancel);
        if (known.Count(one => one.Response is not { Bytes: null, ErrorStatus: null }) > client.Options.Faults) return null;
        foreach (var (_, response) in known)
        {
            if (response.Bytes is not { } json || ApiJson.TryRead<DescriptionResponse>(json) is not { } offered
                || !SignedText.TryParse(offered.Description, out var signed)
                || NextDomain.Read(domain, signed).Domain is not { RestartState: not null } next)
            {
                continue;
            }

            using var cores = new VotingClient(ClientOptions.For(next, client.Options.Certificate, DomainTenant.DefaultName));
            var responses = await new LedgerClient(cores, next).AskAllAsync(LedgerApi.Status.Path, cancel);
            if (responses.Count(one => one.Response.Bytes is not null && next.Find(one.Core)!.Since == next.Epoch) > next.Quorums.Faults)
                return signed;
        }

        return null;
    }

    /// <summary>Returns for each core whether it cosigns a checkpoint, and its report. A core that is behind gets some time.</summary>
    public async Task<IReadOnlyList<CoreCopy>> GetCopiesAsync(TreeHead head, CancellationToken cancel)
    {
        var began = TimeProvider.System.GetTimestamp();
        return await Task.WhenAll(client.Connections.Select(async core =>
        {
            while (true)
            {
                var (id, response) = (core.Address.Id, await core.GetBytesAsync(LedgerApi.Checkpoint.PathFor(new(head.Size)), cancel));
                if (response is { Bytes: null, ErrorStatus: null }) return new CoreCopy(id, false, null);
                var cosigns = response.Bytes is { } note && Checkpoint.Parse(Encoding.UTF8.GetString(note)) is { } one
                    && one.Head == head && IsSignedBy(id, one);
                var copy = new CoreCopy(id, cosigns, ReportOf(await core.GetBytesAsync(LedgerApi.Status.Path, cancel)));
                if (copy.IsCurrent || TimeProvider.System.GetElapsedTime(began) > client.Options.LongestTimeout) return copy;
                await Task.Delay(Pause, cancel);
            }
        }));
    }

    /// <summary>Returns a reader of the tree that a checkpoint states.</summary>
    public async Task<LedgerReader> OpenAsync(Checkpoint checkpoint, CancellationToken cancel)
    {
        var sources = new LedgerSources(Cores) { OnFalseData = OnFalseData };
        return new(await sources.OpenAsync(checkpoint.Head, cancel), sources);
    }

    /// <summary>Returns a verified proof of an event, or of the newest revision of an alarm, with the endorsements at hand.</summary>
    public async Task<(Proof Proof, ProvenEntry Entry)> ProveAsync(string id, CancellationToken cancel) =>
        await ProveAsync(id, await GetCheckpointAsync(cancel), cancel);

    /// <summary>The same, as of a checkpoint.</summary>
    public async Task<(Proof Proof, ProvenEntry Entry)> ProveAsync(string id, Checkpoint checkpoint, CancellationToken cancel)
    {
        var (policy, proofs) = (DomainPolicy.OfCores(domain, checkpoint.Head.Origin), new List<(Proof Proof, ProvenEntry Entry)>());
        var responses = await AskAllAsync(LedgerApi.Proof.PathFor(new(id, checkpoint.Head.Size)), cancel);
        // A core that has missed the erasure can still prove the event.
        var denials = responses.Count(one => one.Response.Error?.EndsWith(Redaction.IsErased, StringComparison.Ordinal) == true);
        if (denials > client.Options.Faults) throw new LedgerGapException(Redaction.IsErased);
        foreach (var (core, response) in responses.Where(one => one.Response.Bytes is not null))
        {
            try
            {
                var proof = (Proof.Parse(Encoding.UTF8.GetString(response.Bytes!)) with { Checkpoint = checkpoint }).WithChecksum();
                var entry = ProofVerifier.Verify(proof, policy);
                var isReadable = entry.Tenant == client.Options.Tenant || IsSigningKey(proof);
                if (NameOf(proof, entry) == id && isReadable) proofs.Add((proof, entry));
                else OnFalseData?.Invoke(core, "the proof of something else");
            }
            catch (FormatException invalid)
            {
                OnFalseData?.Invoke(core, $"a proof in which {invalid.Message}");
            }
        }

        if (proofs.Count > 0)
        {
            // An entry of its own discloses less than a seal.
            var (best, entry) = proofs.MaxBy(one => (one.Proof.Data.Sealed is null, one.Proof.Index));
            if (entry.Kind == LeafKind.Alarm && proofs.Count(one => one.Proof.Index == best.Index) <= client.Options.Faults)
                OnWarning?.Invoke("fewer than f + 1 cores confirmed that this is the newest revision of the alarm");
            return (await EndorseAsync(best, null, cancel), entry);
        }

        var reason = client.Options.Votes.Identical(responses.Where(one => one.Response.IsAbsent).Select(one => one.Response.Error))
            .FirstOrDefault();
        var outages = responses.Select(one => one.Response.Error)
            .Where(error => error?.Contains(MovedSeals.CannotRead, StringComparison.Ordinal) == true).ToList();
        if (outages.Count > client.Options.Faults)
            reason = client.Options.Votes.Identical(outages).FirstOrDefault() ?? $"the cores {MovedSeals.CannotRead}";
        throw new LedgerGapException(reason?.Split(": ", 2)[^1] ?? "no core returned a valid proof; see: massif ledger status");
    }

    /// <summary>Returns whether the ledger has an event or an alarm. Its absence needs the word of f + 1 cores.</summary>
    public async Task<bool> HasAsync(string id, CancellationToken cancel)
    {
        try
        {
            await ProveAsync(id, cancel);
            return true;
        }
        catch (LedgerGapException missing) when (missing.Message.StartsWith(NoSuchId, StringComparison.Ordinal))
        {
            return false;
        }
    }

    /// <summary>Returns the proof of a tenant's first decision that matches, among those that a request selects.</summary>
    public async Task<Proof?> FindDecisionAsync(
        LedgerDecisionsRequest request, Func<SignedText, bool> matches, Checkpoint checkpoint, CancellationToken cancel)
    {
        var lists = (await AskAllAsync(LedgerApi.Decisions.PathFor(request), cancel))
            .Select(one => (one.Response.Bytes is { } json ? ApiJson.TryRead<LedgerEntries>(json) : null)?.Indexes);
        foreach (var index in client.Options.Votes.Items(lists).Where(index => index < checkpoint.Head.Size).Order())
        {
            try
            {
                var (proof, entry) = await ProveAsync(Invariant($"{index}"), checkpoint, cancel);
                if (SignedText.TryParse(entry.Content.Span, out var decision) && matches(decision)) return proof;
            }
            catch (LedgerGapException)
            {
                // This one is erased. The caller reports it if no other matches.
            }
        }

        return null;
    }

    /// <summary>Replaces the batch in the verified proof of a sealed event with a statement; null unless f + 1 cores sign it.</summary>
    public async Task<Proof?> GetStatementAsync(Proof proof, ProvenEntry entry, CancellationToken cancel)
    {
        var (head, data, lines) = (proof.Checkpoint.Head, EventStatement.Of(proof.Data, entry.Content), new List<string>());
        var path = LedgerApi.Proof.PathFor(new(entry.Id!, head.Size, LedgerApi.StatementForm));
        foreach (var (core, response) in (await AskAllAsync(path, cancel)).Where(one => one.Response.Bytes is not null))
        {
            try
            {
                var own = EventStatement.SignaturesOf(Proof.Parse(Encoding.UTF8.GetString(response.Bytes!)).Data);
                if (IsSignedBy(core, head.Origin, EventStatement.TextOf(head.Origin, data), own))
                    lines.AddRange(own.Skip(lines.Count > 0 ? 1 : 0).Select(line => $"{line}")); // One log signature suffices.
                else
                    OnFalseData?.Invoke(core, "a statement that differs from the sealed event");
            }
            catch (FormatException invalid)
            {
                OnFalseData?.Invoke(core, $"a proof in which {invalid.Message}");
            }
        }

        var stated = (proof with { Data = data with { Statement = lines } }).WithChecksum();
        return EventStatement.Check(stated, DomainPolicy.OfCores(domain, head.Origin)) is null ? stated : null;
    }

    /// <summary>Moves a proof to the checkpoint that most holders and witnesses have cosigned, and adds their cosignatures.</summary>
    /// <param name="proof">A verified proof. It is returned if no holder has endorsed its entry.</param>
    /// <param name="policy">Limits the cosignatures to those that it knows; null to add all.</param>
    /// <param name="cancel">Cancels the requests.</param>
    public async Task<Proof> EndorseAsync(Proof proof, Policy? policy, CancellationToken cancel)
    {
        var reports = (await GetHoldersAsync(cancel)).Select(holder => holder.Report).OfType<HolderReport>();
        foreach (var (head, cosignatures) in Endorsements.Covering(proof, reports, domain, policy).Take(EndorsedHeadsMax))
        {
            if (await CollectAsync(head.Size, cancel) is not { } signed || signed.Head != head) continue;
            var signatures = signed.Signatures.Concat(cosignatures).Take(Checkpoint.SignaturesMax);
            var endorsed = proof with { Checkpoint = new(head, [.. signatures]) };
            try
            {
                if (head == proof.Checkpoint.Head) return endorsed.WithChecksum();
                return (endorsed with { Path = await GetPathAsync(proof, signed, cancel) }).WithChecksum();
            }
            catch (LedgerGapException)
            {
                // The cores lack a tile for this size. The proof is valid without endorsements.
            }
        }

        return proof;
    }

    /// <summary>Returns the indexes of all entries of an alarm or an event whose bodies are not erased.</summary>
    public async Task<IReadOnlyList<long>> FindEntriesAsync(LedgerReader reader, string id, CancellationToken cancel)
    {
        var named = (await AskAllAsync(LedgerApi.Entries.PathFor(new(id)), cancel))
            .SelectMany(one => (one.Response.Bytes is { } json ? ApiJson.TryRead<LedgerEntries>(json) : null)?.Indexes ?? []);
        var found = new List<long>();
        foreach (var index in named.Where(index => index >= 0 && index < reader.Tree.Head.Size).Distinct().Order())
        {
            if (await reader.ReadAsync(index, cancel) is { Leaf.Kind: LeafKind.Alarm or LeafKind.Event, Body: { } body }
                && Subject.Of(body.Data.Span) == id)
            {
                found.Add(index);
            }
        }

        return found;
    }

    // The exports of all tenants have the same key.
    private static bool IsSigningKey(Proof proof) =>
        Leaf.Parse(Encoding.ASCII.GetBytes(proof.Data.Leaf)) is { Kind: LeafKind.Decision, Fields: [DecisionKind.Signing] };

    // The ID by which the cores find an entry.
    private static string NameOf(Proof proof, ProvenEntry entry) => entry.Id ?? Invariant($"{proof.Index}");

    /// <summary>Returns the path of a verified proof's leaf in the tree of another checkpoint.</summary>
    private async Task<IReadOnlyList<Digest>> GetPathAsync(Proof proof, Checkpoint other, CancellationToken cancel)
    {
        var head = other.Head;
        if (!IsOfTenant)
            return await (await OpenAsync(other, cancel)).Tree.PathAsync(Merkle.InclusionRanges(proof.Index, head.Size), cancel);
        var id = NameOf(proof, ProofVerifier.Verify(proof, DomainPolicy.OfCores(domain, head.Origin)));
        var leaf = Merkle.Leaf(Encoding.UTF8.GetBytes(proof.Data.Leaf));
        foreach (var (core, response) in await AskAllAsync(LedgerApi.Proof.PathFor(new(id, head.Size)), cancel))
        {
            try
            {
                var path = response.Bytes is { } text ? Proof.Parse(Encoding.UTF8.GetString(text)).Path : null;
                if (path is not null && Merkle.RootFrom(leaf, proof.Index, head.Size, path) == head.Root) return path;
            }
            catch (FormatException invalid)
            {
                OnFalseData?.Invoke(core, $"a proof in which {invalid.Message}");
            }
        }

        throw new LedgerGapException("no core returned the path of this entry");
    }

    private static LedgerGapException NoCheckpoint(List<LedgerReport> reports) => new(reports.TrueForAll(one => one.Origin is null)
        ? "the ledger is empty, because the cores have not ordered anything yet; see: massif status"
        : "no current checkpoint has the cosignatures of f + 1 cores; see: massif status");

    private async Task<List<LedgerReport>> GetReportsAsync(LedgerStatusRequest request, CancellationToken cancel)
    {
        var responses = await AskAllAsync(LedgerApi.Status.PathFor(request), cancel);
        var reports = responses.Select(one => ReportOf(one.Response)).OfType<LedgerReport>().ToList();
        if (reports.Count > client.Options.Faults) return reports;
        var (core, failed) = responses.First(one => ReportOf(one.Response) is null);
        throw new LedgerGapException($"fewer than f + 1 cores responded ({core}: {failed.Error ?? "invalid JSON"}); see: massif status");
    }

    private async Task<Checkpoint?> CollectNewestAsync(List<LedgerReport> reports, long smallest, CancellationToken cancel)
    {
        var reached = client.Options.Votes.Highest(reports.Select(one => one.Size));
        foreach (var size in reports.Select(one => one.Size).Where(size => size <= reached).OrderDescending().Distinct())
            if (size >= smallest && await CollectAsync(size, cancel) is { } checkpoint) return checkpoint;
        return null;
    }

    /// <summary>Returns the checkpoint of a size with the signatures of all cores that agree; null if they are fewer than f + 1.</summary>
    private async Task<Checkpoint?> CollectAsync(long size, CancellationToken cancel)
    {
        var signed = new List<Checkpoint>();
        foreach (var (core, response) in await AskAllAsync(LedgerApi.Checkpoint.PathFor(new(size)), cancel))
        {
            if (response.Bytes is not { } note) continue;
            if (Checkpoint.Parse(Encoding.UTF8.GetString(note)) is { } one && one.Head.Size == size && IsSignedBy(core, one))
                signed.Add(one);
            else
                OnFalseData?.Invoke(core, "a checkpoint");
        }

        return client.Options.Votes.Group(signed, one => one.Head)
            .Select(alike => new Checkpoint(alike.Key, [alike.First().Signatures[0], .. alike.Select(one => one.Signatures[1])]))
            .FirstOrDefault(); // One log signature suffices, and other verifiers limit the number of lines.
    }

    private static LedgerReport? ReportOf(BinaryResponse response) =>
        response.Bytes is { } json ? ApiJson.TryRead<LedgerReport>(json) : null;

    private bool IsSignedBy(string core, Checkpoint note) => IsSignedBy(core, note.Head.Origin, note.Head.Text, note.Signatures);

    private bool IsSignedBy(string core, string origin, string text, IReadOnlyList<NoteSignature> signatures) =>
        domain.Find(core)?.EndToEndKeys.Signature is { } key && signatures is [var log, var cosignature]
        && new NoteKey(origin, NoteKeyType.Log, key).Verifies(log, text)
        && DomainPolicy.CosignerKey(domain, core, key).Verifies(cosignature, text);

    private async Task<IReadOnlyList<(string Core, BinaryResponse Response)>> AskAllAsync(string path, CancellationToken cancel) =>
        await SendAllAsync(
            async (core, end) => (core.Address.Id, await core.GetBytesAsync(path, end)),
            core => (core, new BinaryResponse(null, "no response")),
            cancel);

    /// <summary>Sends a request to all cores. The last f get only a short time after the others have responded.</summary>
    private async Task<T[]> SendAllAsync<T>(
        Func<ReplicaConnection, CancellationToken, Task<T>> send, Func<string, T> onTimeout, CancellationToken cancel)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        var requests = client.Connections.Select(SendAsync).ToList();
        for (var open = requests; open.Count > client.Options.Faults; open = [.. open.Where(request => !request.IsCompleted)])
            await Task.WhenAny(open);
        end.CancelAfter(client.Options.Timeout);
        return await Task.WhenAll(requests);

        async Task<T> SendAsync(ReplicaConnection core)
        {
            try
            {
                return await send(core, end.Token);
            }
            catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
            {
                return onTimeout(core.Address.Id);
            }
        }
    }
}
