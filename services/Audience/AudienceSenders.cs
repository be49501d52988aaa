using Broadsheet.Audience.Members;
using Broadsheet.Audience.Payments;
using Broadsheet.Audience.Push;
using Broadsheet.Audience.Readers;
using Broadsheet.Hosting.Senders;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience;

/// <summary>Declares the ways in which Audience changes the outside world.</summary>
internal static class AudienceSenders
{
    public static void AddSenders(this IServiceCollection services)
    {
        services.AddSingleton(
            new Sender("mail", "mail-sendings", "confirmations", "comment-mail") { HasRecipients = HasAnyAsync<Reader> }
        );
        services.AddSingleton(new Sender("push", "push-sendings") { HasRecipients = HasAnyAsync<Device> });
        services.AddSingleton(
            new Sender("stripe", "stripe-sync", "stripe-reconciliation")
            {
                HasRecipients = async (provider, cancellation) =>
                    await HasAnyAsync<Member>(provider, cancellation)
                    || await HasAnyAsync<Donation>(provider, cancellation),
            }
        );
    }

    private static Task<bool> HasAnyAsync<T>(IServiceProvider services, CancellationToken cancellation)
        where T : class, IDocument => services.GetRequiredService<DocumentCollection<T>>().AnyAsync(cancellation);
}
