using Massif.Archive;
using Massif.Domain;
using Massif.Mis.Core.Cold;
using Massif.Provisioning;
using Massif.Reb.Protocol;
using NSec.Cryptography;

namespace Massif.Mis.Core.Tests.Cold;

/// <summary>Which descriptions in a store follow the first one of a domain with four cores.</summary>
public sealed class StoredChainTests : IDisposable
{
    private readonly string _home = Scratch.CreateDirectory("massif-chain-").FullName;
    private readonly MemoryStore _store = new();
    private readonly Dictionary<PublicKey, Key> _keys = [];
    private readonly DomainDescription _first;
    private readonly Key _admin;

    public StoredChainTests()
    {
        Assert.Empty(DomainMaker.Create(Path.Combine(_home, "domain"), new() { RulesText = "rules: []\n" }));
        _first = DomainDescription.Load(Path.Combine(_home, "domain", "domain.yaml")).Domain!;
        _admin = ReadKey("clients/operator");
        foreach (var core in _first.Replicas) _keys[core.EndToEndKeys.Signature] = ReadKey($"nodes/{core.Id}");
    }

    private ColdOptions Options => new(_store, () => [new byte[32]]) { Domain = _first.Name };

    [Fact]
    public async Task A_core_stores_all_that_the_store_lacks_and_the_oldest_description_leads_to_every_later_core()
    {
        var chain = new List<SignedText>();
        var present = _first;
        for (var i = 0; i < 12; i++)
        {
            var next = WithNewCore(present, i % 4);
            chain.Add(Sign(present, next, ends: 3));
            present = next;
        }

        await new StoredDescriptions(Options)
            .WriteAsync(new(present.Epoch, epoch => chain[(int)epoch - 1].ToFile()), new(1), default, null, default);
        var later = await FollowAsync();
        Assert.Equal((12, present.Epoch), (later.Signers.Count, later.Newest!.Epoch));
        Assert.True(later.Signers[^1].Keys.SetEquals(ColdSigners.Of(present).Keys));
        Assert.Empty(await new ColdInventory(Options).ScanAsync(default).ToListAsync());
    }

    [Fact]
    public async Task Garbage_forgeries_and_changes_that_were_never_ordered_are_ignored()
    {
        await StoreAsync("garbage"u8.ToArray());
        await StoreAsync(Sign(_first, WithNewCore(_first, 0), ends: 2).ToFile());
        await StoreAsync(Sign(_first, WithNewCore(_first, 0), ends: 4, signer: _keys.Values.First()).ToFile());
        await StoreAsync(Sign(_first, Recovered(), ends: 0, signer: _keys.Values.First()).ToFile());
        _store.Objects[_store.Objects.Keys.First() + "0"] = new byte[100];
        Assert.Null((await FollowAsync()).Newest);

        // A restore has used the epoch again.
        await StoreAsync(Sign(_first, WithNewCore(_first, 0), ends: 3).ToFile());
        await StoreAsync(Sign(_first, Recovered(), ends: 0).ToFile());
        Assert.Equal(2, (await FollowAsync()).Signers.Count);

        DomainDescription Recovered() => DomainEdit.Restart(_first, WithNewCore(_first, 1).Nodes, Digest.Of("state"u8), "operator");
    }

    [Fact]
    public async Task Only_a_bounded_number_of_files_is_read_for_an_epoch()
    {
        await StoreAsync("garbage"u8.ToArray());
        var (name, bytes) = _store.Objects.Single();
        for (var i = 0; i < 2 * StoredDescriptions.MaxFiles; i++) _store.Objects[FormattableString.Invariant($"{name}{i}")] = bytes;
        Assert.Equal(StoredDescriptions.MaxFiles, await new StoredDescriptions(Options).ReadAfterAsync(1, default).CountAsync());
    }

    public void Dispose()
    {
        foreach (var key in _keys.Values.Append(_admin)) key.Dispose();
        Directory.Delete(_home, recursive: true);
    }

    private Key ReadKey(string folder)
    {
        var pem = File.ReadAllText(Path.Combine(_home, "domain", folder, "key.pem"));
        var last = pem.Split("-----", StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)[^2];
        return Key.Import(SignatureAlgorithm.Ed25519, Convert.FromBase64String(last), KeyBlobFormat.PkixPrivateKey);
    }

    private DomainDescription WithNewCore(DomainDescription present, int index)
    {
        var made = NewNode.InPlaceOf(present.Replicas[index], "");
        _keys[made.Keys.Public.Signature] = made.Keys.Signature;
        return DomainEdit.Next(present, DomainEdit.Add(present, made.Node));
    }

    private SignedText Sign(DomainDescription present, DomainDescription next, int ends, Key? signer = null)
    {
        var text = SignedText.Sign(present, DecisionKind.Domain, "operator", signer ?? _admin, DateTimeOffset.UtcNow, DomainText.Of(next));
        var statement = OrderStatements.OfEnd(present.Epoch, text.Digest);
        return text with { Ends = [.. present.Replicas.Take(ends).Select(EndOf)] };

        EndSignature EndOf(DomainNode core) =>
            new(core.Id, new StatementSigner(present, core.Index, _keys[core.EndToEndKeys.Signature]).Sign(statement));
    }

    private Task StoreAsync(byte[] file) => new StoredDescriptions(Options).WriteAsync(new(2, _ => file), new(1), default, null, default);

    private Task<LaterEpochs> FollowAsync() =>
        StoredChain.FollowAsync([_first], present => StoredChain.ReadFollowersAsync(Options, present, default));
}
