using Massif.Domain;
using Massif.Replicated.Modules;
using Massif.Vault.Custody;

namespace Massif.Replicated.Custody;

internal static class ReplicatedCustody
{
    public static StateModule Create(ModuleSet state) => new(
        Feature.Custody, [new AgreedCustody(state.Domain)], [],
        [new( // Each core adds an answer to each read, a share to each coin, and a dealing.
            "reads, coins and dealings of the evidence key, with their copies",
            4L * state.Domain.Replicas.Count * ((2 * CustodyBook.Capacity * CustodyBook.AnswerBytesMax) + SignedText.BytesMax))]);
}
