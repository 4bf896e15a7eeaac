using Massif.Broker;
using Massif.Contracts;
using Massif.Outputs.Erasures;

namespace Massif.Outputs.Tests.Erasures;

/// <summary>Erasures from the batch <c>edge1/7/1</c>, which has the events of the samples.</summary>
internal static class Erased
{
    public static GatewayErasurePage Page(params ushort[] indexes) =>
        new(0, 0, 10, 0, [new("edge1", 7, 1, ErasedBatchBits.BitsOf(indexes))], []);

    /// <summary>Erases from the files in a directory, and returns what they have lost.</summary>
    public static ErasedRecords From(string directory, GatewayErasurePage page)
    {
        var (erased, total) = (new ErasedIds(), default(ErasedRecords));
        erased.Add(page);
        OutputFiles.Erase(directory, erased, default, (_, lost) => total = total.Plus(lost));
        return total;
    }

    public static bool IsIn(string directory, string text) =>
        Directory.GetFiles(directory).Any(file => File.ReadAllText(file).Contains(text, StringComparison.Ordinal));
}
