using System.Buffers;
using System.Security.Cryptography;
using System.Text;
using Massif.Events;

namespace Massif.Ledger.Tests;

public sealed class ProofTests
{
    private static readonly LedgerDomain Ours = new();
    private static readonly byte[] Single = TestLedger.Batch(("events", "first"), ("events", "second"));
    private static readonly byte[] Mixed =
        TestLedger.Batch(("payments", "secret card"), ("events", "public one"), ("payments", "secret pin"), ("events", "public two"));

    private readonly TestLedger _ledger = new();
    private readonly long _alarm;
    private readonly long _seal;
    private readonly Checkpoint _checkpoint;

    public ProofTests()
    {
        _ledger.Add(LeafKind.Epoch, EpochRecord.Of(Ours.Description).ToBytes());
        _alarm = _ledger.AddAlarm("alarm-1");
        _seal = _ledger.AddSeal(20, Single, Mixed, Single);
        _checkpoint = Ours.Sign(_ledger.Tree.Head, "core1", "core2", "core3");
    }

    [Theory]
    [InlineData("\n")]
    [InlineData("\r\n")]
    public async Task A_proof_of_an_entry_establishes_its_body(string ending)
    {
        var proven = Verify((await AlarmAsync()).ToString().ReplaceLineEndings(ending));
        Assert.Equal((LeafKind.Alarm, TestLedger.Time + 1, "alarm-1", 0), (proven.Kind, proven.Time, proven.Id, proven.OtherEvents));
        Assert.Equal("""{"id":"alarm-1","user":"mallory"}""", Encoding.UTF8.GetString(proven.Content.Span));
    }

    [Fact]
    public async Task A_proof_of_an_epoch_establishes_its_members()
    {
        var record = EpochRecord.Read(Verify((await _ledger.ProveAsync(0, _checkpoint)).ToString()).Content.Span);
        Assert.Equal(("test", 1u, 1), (record.Domain, record.Epoch, record.F));
        Assert.Equal("core core core core admin holder holder holder", string.Join(' ', record.Members.Select(one => one.Role)));
    }

    [Theory]
    [InlineData(0, "events", 0)]
    [InlineData(2, "events", 1)]
    [InlineData(1, "payments", 0)]
    [InlineData(1, "events", 1)]
    [InlineData(1, "payments", 2)]
    [InlineData(1, "events", 3)]
    public async Task A_proof_of_a_sealed_event_establishes_the_event_of_the_ordered_batch(int item, string channel, int number)
    {
        var (bytes, id) = (item == 1 ? Mixed : Single, new EventId("edge1", 7, 20 + (ulong)item, number));
        var proven = Verify((await _ledger.ProveEventAsync(_seal, item, bytes, channel, number, _checkpoint)).ToString());
        Assert.Equal((LeafKind.Event, TestLedger.Time, id.ToString(), 1), (proven.Kind, proven.Time, proven.Id, proven.OtherEvents));
        Assert.Equal(JsonOf(bytes, id), Encoding.UTF8.GetString(proven.Content.Span));
    }

    [Fact]
    public async Task A_proof_from_a_mixed_batch_has_neither_the_text_nor_the_salt_of_other_channels()
    {
        var data = Proof.Parse((await EventAsync()).ToString()).Data;
        var (body, json) = (Encoding.Latin1.GetString(data.Body.Span), Encoding.UTF8.GetString(data.ToBytes()));
        Assert.Contains("public one", body, StringComparison.Ordinal);
        Assert.DoesNotContain("secret", body + json, StringComparison.Ordinal);
        var salt = Seal.BatchesOf(_ledger.Bodies[_seal].Data.Span)[1].Salt.ToArray();
        foreach (var hidden in new[] { salt, ChannelContent.SaltOf(salt, "payments") })
            Assert.DoesNotContain(Convert.ToBase64String(hidden), json, StringComparison.Ordinal);
    }

    [Fact]
    public void The_content_of_a_channel_does_not_depend_on_how_a_mixed_batch_was_split()
    {
        var (batch, splitter) = (Seal.BatchesOf(_ledger.Bodies[_seal].Data.Span)[1], new ContentSplitter());
        var (one, two) = (TestLedger.Batch(("events", "public one")), TestLedger.Batch(("events", "public two")));
        Assert.True(batch.Matches(Assert.Single(splitter.Split(new(one, new ushort[] { 1 }), new(two, new ushort[] { 3 })))));
        Assert.False(batch.Matches(Assert.Single(splitter.Split(new(one, new ushort[] { 1 }), new(two, new ushort[] { 2 })))));
    }

    [Fact]
    public Task A_change_of_any_byte_is_rejected() =>
        RejectChangesAsync(old => [old ^ 1, old ^ 0x80, '\n', char.IsAsciiDigit((char)old) ? '\r' : old ^ 0x20]);

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public Task A_change_of_any_byte_to_any_value_is_rejected() => RejectChangesAsync(_ => Enumerable.Range(0, 256));

    [Fact]
    public async Task A_truncated_proof_is_rejected_unless_it_lost_only_whole_surplus_signatures()
    {
        var text = (await AlarmAsync()).ToString().TrimEnd('\n');
        var valid = Enumerable.Range(0, text.Length).Where(end => Record.Exception(() => Verify(text[..end])) is not FormatException);
        Assert.Equal([text.LastIndexOf('\n'), text.LastIndexOf('\n') + 1], valid);
    }

    [Fact]
    public async Task Lines_that_were_written_with_the_cores_first_can_be_reordered()
    {
        var (proof, lines) = (await AlarmAsync(), Ours.Sign(_checkpoint.Head, "core1", "core2", "auditor").Signatures);
        var data = proof.Data with { Signatures = lines.Count, Checksum = null };
        var checksum = Convert.ToBase64String(SHA256.HashData([.. data.ToBytes(), .. Encoding.UTF8.GetBytes(string.Join('\n', lines))]));
        proof = proof with { Data = data with { Checksum = checksum }, Checkpoint = new(_checkpoint.Head, [.. lines.Reverse()]) };
        Assert.Equal("alarm-1", Verify($"{proof}").Id);
    }

    [Fact]
    public async Task A_cosignature_can_be_appended()
    {
        var more = Ours.Sign(_checkpoint.Head, "holder1").Signatures[1];
        Assert.Equal("alarm-1", Verify($"{await AlarmAsync()}{more}\n").Id);
    }

    [Fact]
    public async Task The_policy_of_another_domain_with_the_same_name_rejects_a_proof()
    {
        var proof = await AlarmAsync();
        var error = Assert.Throws<FormatException>(() => ProofVerifier.Verify(proof, new LedgerDomain("theirs").Policy));
        Assert.Equal("the checkpoint has no signature by a log key of this policy", error.Message);
    }

    [Fact]
    public async Task A_forged_entry_is_rejected_although_its_checksum_is_right()
    {
        var proof = await AlarmAsync();
        var (data, salted) = (proof.Data, _ledger.Bodies[_alarm].Salted);
        Rejects("1 of the 2 required", proof with { Checkpoint = Ours.Sign(_checkpoint.Head, "core1") });
        Rejects("not in the signed tree", proof with { Index = 0 });
        Rejects("not in the signed tree", proof with { Path = [.. proof.Path.Reverse()] });
        Rejects("not in the signed tree", proof with { Data = data with { Leaf = "event" + data.Leaf[5..] } });
        Rejects("not what the leaf commits to", proof with { Data = data with { Body = data.Body[1..] } });
        Rejects("the salt has the wrong length", proof with { Data = data with { Salt = salted[..17], Body = salted[17..] } });
    }

    [Fact]
    public async Task A_forged_event_is_rejected_although_its_checksum_is_right()
    {
        var proof = await EventAsync();
        var (data, way) = (proof.Data, proof.Data.Sealed!);
        var other = new ContentSplitter().Split(new BatchPart(Single, default))[0].ToBytes();
        Rejects("not those of the batch", proof with { Data = data with { Body = other } });
        Rejects("not those of the batch", With(way with { Channel = "payments" }));
        Rejects("not under the seal", With(way with { Index = 0 }));
        Rejects("not under the seal", With(way with { Item = way.Item.Replace("edge1", "edge2", StringComparison.Ordinal) }));
        Rejects("a hash of the path is malformed", With(way with { Path = [null!] }));
        foreach (var number in new[] { -1, 0, 4, 65_536 + 3 }) Rejects("no such event", With(way with { Event = number }));

        Proof With(SealedEvent changed) => proof with { Data = data with { Sealed = changed } };
    }

    [Fact]
    public async Task A_striped_seal_proves_an_event_and_covers_every_stripe_and_the_rest()
    {
        _ledger.IsStriped = true;
        var bytes = TestLedger.Batch(("events", new string('a', 3_000)), ("events", "second"));
        var seal = _ledger.AddSeal(30, bytes);
        var proof = await _ledger.ProveEventAsync(seal, 0, bytes, "events", 1, Ours.Sign(_ledger.Tree.Head, "core1", "core2"));
        Assert.Equal(JsonOf(bytes, new("edge1", 7, 30, 1)), Encoding.UTF8.GetString(Verify(proof.ToString()).Content.Span));
        var way = proof.Data.Sealed! with { Item = proof.Data.Sealed.Item.Replace(" striped", "", StringComparison.Ordinal) };
        Rejects("not under the seal", proof with { Data = proof.Data with { Sealed = way } });
        for (var at = proof.Data.Body.Length - 1; at >= 0; at -= 100)
        {
            var forged = proof.Data.Body.ToArray();
            forged[at] ^= 1;
            Rejects("not those of the batch", proof with { Data = proof.Data with { Body = forged } });
        }
    }

    [Theory]
    [InlineData(0)]
    [InlineData(511)]
    [InlineData(512)]
    [InlineData(1_025)]
    [InlineData(BatchBuilder.BytesMax)]
    public void A_striped_digest_is_the_documented_construction_from_SHA_256(int length)
    {
        var (bytes, stripe) = (RandomNumberGenerator.GetBytes(length), length / 512 * 64);
        var hashes = Enumerable.Range(0, 8).SelectMany(number => SHA256.HashData(bytes.AsSpan(number * stripe, stripe)));
        var expected = SHA256.HashData([.. "salt"u8, .. BitConverter.GetBytes(length), 0, 0, .. hashes, .. bytes[(8 * stripe)..]]);
        var digest = new ChannelContent("events", 0, [new(bytes, default)]).DigestWith("salt"u8, isStriped: true);
        Assert.Equal(Convert.ToHexStringLower(expected), digest.ToString());
    }

    [Fact]
    public async Task A_statement_establishes_the_same_event_and_has_nothing_of_the_others()
    {
        var batch = await EventAsync();
        var proof = Ours.State(batch, "core3", "core4");
        var (data, proven) = (proof.Data, Verify($"{proof}"));
        Assert.Equal(JsonOf(Mixed, new("edge1", 7, 21, 3)), Encoding.UTF8.GetString(proven.Content.Span));
        Assert.Equal((TestLedger.Time, 0, 0, proven.Content.Length), (proven.Time, proven.OtherEvents, data.Salt.Length, data.Body.Length));
        await RejectChangesAsync(old => [old ^ 1], proof);
        Rejects("1 of the 2 required", Ours.State(batch, "core1", "holder1"));
        Rejects("no signature by a log key", proof with { Data = data with { Statement = [] } });
        Rejects("statement is malformed", proof with { Data = data with { Statement = [null!] } });
        Rejects("statement is malformed", proof with { Data = data with { Sealed = null } });
        Rejects("statement is invalid", proof with { Data = data with { Sealed = data.Sealed! with { Channel = "payments" } } });
        Rejects("statement is invalid", proof with { Data = data with { Statement = [.. _checkpoint.Signatures.Select(s => $"{s}")] } });
    }

    [Fact]
    public async Task Only_a_seal_proves_batches()
    {
        var body = _ledger.Bodies[_seal].Data.ToArray();
        var audit = _ledger.Add(LeafKind.Fault, body, Seal.FieldsOf(1, body));
        var checkpoint = Ours.Sign(_ledger.Tree.Head, "core1", "core2");
        Rejects("not under the seal", await _ledger.ProveEventAsync(audit, 0, Single, "events", 0, checkpoint));
    }

    private static ProvenEntry Verify(string text) => ProofVerifier.Verify(Proof.Parse(text), Ours.Policy);

    private static void Rejects(string error, Proof proof) => Assert.Contains(
        error, Assert.Throws<FormatException>(() => Verify(proof.WithChecksum().ToString())).Message, StringComparison.Ordinal);

    private static string JsonOf(byte[] bytes, EventId id)
    {
        Assert.True(BatchReader.TryOpen(bytes, out var batch, out _));
        var json = new ArrayBufferWriter<byte>();
        new EventJsonWriter().Write(json, batch[id.Index], id);
        return Encoding.UTF8.GetString(json.WrittenSpan);
    }

    private Task<Proof> AlarmAsync() => _ledger.ProveAsync(_alarm, _checkpoint);

    private Task<Proof> EventAsync() =>
        _ledger.ProveEventAsync(_seal, 1, Mixed, "events", 3, Ours.Sign(_checkpoint.Head, "core1", "core2"));

    private async Task RejectChangesAsync(Func<int, IEnumerable<int>> valuesFor, Proof? only = null)
    {
        foreach (var text in only is null ? new[] { $"{await AlarmAsync()}", $"{await EventAsync()}" } : [$"{only}"])
        {
            Verify(text);
            var bytes = Encoding.UTF8.GetBytes(text);
            for (var at = 0; at < bytes.Length; at++)
            {
                var old = bytes[at];
                foreach (var value in valuesFor(old).Where(value => value != old))
                {
                    bytes[at] = (byte)value;
                    var error = Record.Exception(() => Verify(Encoding.UTF8.GetString(bytes)));
                    if (error is not FormatException) Assert.Fail($"byte {at} set to {value}: {error?.ToString() ?? "valid"}");
                }

                bytes[at] = old;
            }
        }
    }
}
