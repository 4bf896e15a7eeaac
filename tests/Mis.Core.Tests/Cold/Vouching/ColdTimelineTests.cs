using Massif.Archive;
using Massif.Ledger;
using Massif.Mis.Core.Cold;
using NSec.Cryptography;

namespace Massif.Mis.Core.Tests.Cold;

/// <summary>One core orders up to position 10. Four order up to 50, where a backup is restored that continues after 100.</summary>
public sealed class ColdTimelineTests
{
    private const string Old = "massif/test/old", New = "massif/test/new";

    private static readonly Key[] Keys = [.. Enumerable.Range(0, 9).Select(_ => Key.Create(SignatureAlgorithm.Ed25519))];

    [Fact]
    public void Enough_cores_of_one_epoch_vouch_for_its_positions()
    {
        Expect(ColdStanding.Vouched, Old, 10, 0);
        Expect(ColdStanding.Unvouched, Old, 11, 0);
        Expect(ColdStanding.Unvouched, Old, 11, 0, 0);
        Expect(ColdStanding.Unvouched, Old, 11, 1, 8);
        Expect(ColdStanding.Unvouched, Old, 11, 1, 4);
        Expect(ColdStanding.Vouched, Old, 100, 0, 3);
        Expect(ColdStanding.Abandoned, Old, 101, 0, 3);
        Expect(ColdStanding.Abandoned, Old, 101, 4, 5);
        Expect(ColdStanding.Abandoned, "massif/test/another", 20, 0, 3);
        Expect(ColdStanding.Unvouched, New, 101, 0, 3);
        Expect(ColdStanding.Vouched, New, 101, 4, 5);

        static void Expect(ColdStanding standing, string origin, ulong last, params int[] signers) =>
            Assert.Equal(standing, Timeline().Judge(Signed(Entry(1, last), origin, signers)).Standing);
    }

    [Fact]
    public void Only_an_erasure_that_enough_cores_of_one_epoch_have_signed_is_vouched_for()
    {
        var note = new ErasureNote(Old, 7, DateTimeOffset.UnixEpoch.AddDays(1), 0, [new(12, "events", [0, 1, 5])]);
        var (one, other) = (note.Sign("test", Keys[1]), note.Sign("test", Keys[2]));
        Assert.Equal(note.ToText(), Assert.Single(Timeline().FindVouched([one, "garbage", other])).ToText());
        string[] forged =
        [
            one, note.Sign("test", Keys[4]), note.Sign("test", Keys[8]), note.Sign("other", Keys[2]),
            (note with { Leaf = 8 }).Sign("test", Keys[2]).Replace($"{Old} 8 ", $"{Old} 7 ", StringComparison.Ordinal),
        ];
        foreach (var second in forged) Assert.Empty(Timeline().FindVouched([one, second]));
    }

    [Fact]
    public void A_signature_counts_only_for_its_domain_entry_and_origin()
    {
        var found = Signed(Entry(11, 20), Old, 1, 2);
        var (first, second) = (found.Signatures[0], found.Signatures[1]);
        ColdSignature[][] forged =
        [
            [first, ColdSigning.Sign("other", Old, "core", Keys[2], found.Entry!)],
            [first, ColdSigning.Sign("test", Old, "core", Keys[2], found.Entry! with { Except = "payments" })],
            [first with { Origin = New }, second with { Origin = New }],
            [first with { Entry = first.Entry with { First = 1 } }, second with { Entry = second.Entry with { First = 1 } }],
            [.. Signed(Entry(21, 30), Old, 1, 2).Signatures],
        ];
        Assert.Equal(ColdStanding.Vouched, Timeline().Judge(found).Standing);
        foreach (var signatures in forged)
            Assert.Equal(ColdStanding.Unvouched, Timeline().Judge(found with { Signatures = signatures }).Standing);
    }

    [Fact]
    public void A_restore_adopts_what_is_vouched_for_and_names_all_other_newer_events()
    {
        var origins = new Dictionary<string, ulong> { [Old] = ulong.MaxValue };
        var timeline = new ColdTimeline("test", origins, [new(1, KeysOf(0, 4).ToHashSet())]);
        FoundObject[] found =
        [
            Signed(Entry(1, 40), Old, 0, 1),
            Signed(Entry(41, 60), Old, 0, 1),
            Signed(Entry(55, 60), Old, 3), // The same events, cut differently.
            Signed(Entry(61, 70), Old, 3),
            Signed(Entry(51, 58), New, 0, 1),
            new("garbage", FoundKind.Unreadable),
        ];
        var sorted = NewerObjects.Sort(found, timeline, 50, DateTimeOffset.UnixEpoch);
        Assert.Equal([found[1].Entry!], sorted.Plan.Objects);
        Assert.Equal([found[5].Name, found[3].Name, found[4].Name], sorted.LeftOut.Select(one => one.Name));

        var withoutSignatures = NewerObjects.Sort(found, null, 50, DateTimeOffset.UnixEpoch);
        Assert.Equal((50UL, 5), (withoutSignatures.Plan.LastPosition, withoutSignatures.LeftOut.Count));
    }

    private static IEnumerable<string> KeysOf(int first, int count) =>
        Keys.Skip(first).Take(count).Select(key => ColdSigning.TextOf(key.PublicKey));

    private static ColdTimeline Timeline()
    {
        var ledger = new LedgerTimeline("test");
        ledger.Add(new(LeafKind.Epoch, 0, 0, ["1"], null), Epoch(0, KeysOf(0, 1)));
        ledger.Add(new(LeafKind.Epoch, 0, 10, ["2"], null), Epoch(1, KeysOf(0, 4)));
        ledger.Add(new(LeafKind.Restart, 0, 50, [Old, "7", "root", "100"], null), null);
        ledger.Add(new(LeafKind.Epoch, 0, 50, ["3"], null), Epoch(1, KeysOf(4, 4)));
        return ledger.ToTimeline(New);

        static EpochRecord Epoch(int faults, IEnumerable<string> keys) => new(
            "test", 0, faults, [.. keys.Select(key => new EpochMember("core", "core", key)), new("edge1", "edge", KeysOf(8, 1).Single())]);
    }

    private static ColdObject Entry(ulong first, ulong last) =>
        new($"{first}-{last}-0", "", first, last, 0, 0, 0, 1, 1, 1, 1, $"{first}{last}");

    private static FoundObject Signed(ColdObject entry, string origin, params int[] signers) => new(entry.Name, FoundKind.Events)
    {
        Entry = entry,
        Signatures = [.. signers.Select(signer => ColdSigning.Sign("test", origin, "core", Keys[signer], entry))],
    };
}
