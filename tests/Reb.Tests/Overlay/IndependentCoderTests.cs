using System.Runtime.InteropServices;
using Massif.Reb.Protocol;

namespace Massif.Reb.Tests.Overlay;

/// <summary>Compares the erasure code with that of Intel's ISA-L, whose library comes with the program igzip.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class IndependentCoderTests
{
    private delegate void MakeMatrix([Out] byte[] matrix, int total, int needed);

    private delegate void MakeTables(int needed, int parities, byte[] rows, [Out] byte[] tables);

    private delegate void Encode(int length, int needed, int parities, byte[] tables, nint[] pieces, nint[] outputs);

    [ToolFact("igzip")]
    public void Every_shard_equals_that_of_ISA_L()
    {
        var library = NativeLibrary.Load("libisal.so.2");
        T Function<T>(string name) => Marshal.GetDelegateForFunctionPointer<T>(NativeLibrary.GetExport(library, name));
        foreach (var (t, length) in Enumerable.Range(1, 7).SelectMany(t => new[] { (t, 1), (t, 47), (t, 4_099) }))
        {
            var (needed, total) = (t + 1, (2 * t) + 1);
            var shards = GC.AllocateArray<byte>(total * length, pinned: true);
            new Random(t).NextBytes(shards.AsSpan(0, needed * length));
            var starts = Enumerable.Range(0, total).Select(i => Marshal.UnsafeAddrOfPinnedArrayElement(shards, i * length)).ToArray();
            var (matrix, tables) = (new byte[total * needed], new byte[32 * needed * t]);

            // The first parity row of its Vandermonde matrix is the XOR.
            Function<MakeMatrix>(t == 1 ? "gf_gen_rs_matrix" : "gf_gen_cauchy1_matrix")(matrix, total, needed);
            Function<MakeTables>("ec_init_tables")(needed, t, matrix[(needed * needed)..], tables);
            Function<Encode>("ec_encode_data")(length, needed, t, tables, starts[..needed], starts[needed..]);

            var (coder, ours) = (new ErasureCoder(needed, total), new byte[shards.Length]);
            for (var i = 0; i < total; i++) coder.Encode(shards.AsSpan(0, needed * length), i, ours.AsSpan(i * length, length));
            Assert.Equal(shards, ours);
        }
    }
}
