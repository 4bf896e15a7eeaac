using System.Collections.Concurrent;
using System.Numerics;
using System.Runtime.CompilerServices;

namespace Massif.Vault.Signing;

/// <summary>Finds primes p = 2q + 1 with prime q. One sieve removes the candidates where either has a small factor.</summary>
internal static class SafePrimes
{
    private const int Window = 1 << 20;
    private const int Rounds = 64;

    /// <summary>Returns two primes whose product has exactly twice their size, which is at least 32 bytes.</summary>
    public static (BigInteger P, BigInteger Q) Pair(int size, Func<int, byte[]> random, CancellationToken cancel)
    {
        var small = OddPrimesBelow(size * size * size); // The cost of a test, which the sieve saves, is cubic in the size.
        var found = new ConcurrentQueue<BigInteger>();
        Parallel.For(0, Math.Min(Environment.ProcessorCount, 8), _ =>
        {
            // A window yields at most one prime: the product of two close primes is easy to factor.
            while (Wanted())
            {
                var q = Candidates(size, small, random).TakeWhile(_ => Wanted()).FirstOrDefault(q => IsSophieGermain(q, random));
                if (!q.IsZero) found.Enqueue((2 * q) + 1);
            }
        });
        cancel.ThrowIfCancellationRequested();
        return (found.First(), found.Last());

        bool Wanted() => found.Count < 2 && !cancel.IsCancellationRequested;
    }

    /// <summary>Returns the survivors of a random window. All are 3 modulo 4, so a Miller-Rabin round is one exponentiation.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static IEnumerable<BigInteger> Candidates(int size, List<int> small, Func<int, byte[]> random)
    {
        var bytes = random(size);
        bytes[0] |= 0xC0;
        var start = (Modulus.Read(bytes) >> 1) | 3;
        var composite = new bool[Window];
        foreach (long prime in small)
        {
            // The prime divides q = start + 4i if q = 0, and 2q + 1 if q = (prime - 1) / 2.
            var (rest, half) = (prime - (long)(start % prime), (prime + 1) / 2);
            var quarter = half * half % prime;
            for (var i = rest * quarter % prime; i < Window; i += prime) composite[i] = true;
            for (var i = (rest + half - 1) * quarter % prime; i < Window; i += prime) composite[i] = true;
        }

        return Enumerable.Range(0, Window).Where(i => !composite[i]).Select(i => start + (4 * i));
    }

    /// <summary>If q is prime, one Fermat test proves that 2q + 1 is (Pocklington).</summary>
    private static bool IsSophieGermain(BigInteger q, Func<int, byte[]> random)
    {
        var modulus = new Modulus(q);
        return new Modulus((2 * q) + 1).Pow(2, 2 * q).IsOne && Enumerable.Range(0, Rounds)
            .Select(_ => modulus.Pow((Modulus.Read(random(modulus.Size + 16)) % (q - 3)) + 2, q >> 1))
            .All(power => power.IsOne || power == q - 1);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static List<int> OddPrimesBelow(int limit)
    {
        var (primes, composite) = (new List<int>(), new bool[limit / 2]);
        for (var number = 3; number < limit; number += 2)
        {
            if (composite[number / 2]) continue;
            primes.Add(number);
            for (var i = (long)number * number / 2; i < composite.Length; i += number) composite[i] = true;
        }

        return primes;
    }
}
