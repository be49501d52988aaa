using System.Web;
using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Formats.Text;
using MimeKit;
using Xunit;

namespace Broadsheet.Tests.Unit.Audience.Model;

/// <summary>Does things to a site, and keeps its own record of who may get and who must get each message.</summary>
internal sealed class ListModel(ModelSite site)
{
    /// <summary>More than a run of refusals needs.</summary>
    public const int People = 12;

    private const string Blocked = "550 5.7.1 Recipient is on the suppression list";

    private readonly List<Person> people = [.. Enumerable.Range(0, People).Select(number => new Person(number))];
    private readonly List<Message> messages = [];
    private int checkedMails;

    private enum Word
    {
        None,
        Listed,
        Confirmed,
        No,
    }

    public async Task ImportAsync(string newsletter)
    {
        await site.ImportAsync(string.Join('\n', people.SelectMany(person => person.Addresses)), newsletter);
        foreach (var person in people)
            person.Words.TryAdd(newsletter, Word.Listed);
    }

    public async Task SignUpAsync(int number, string newsletter)
    {
        await site.ConfirmAsync(people[number].Email, newsletter);
        people[number].Words[newsletter] = Word.Confirmed;
    }

    public async Task ImportOptOutAsync(int number, string newsletter, bool isDated)
    {
        var person = people[number];
        await site.ImportAsync(
            isDated
                ? $"email,UNSUB_TIME\n{person.Email},{site.Time.Now():O}"
                : $"email,subscribed\n{person.Email},false",
            newsletter
        );
        if (isDated || person.Words.GetValueOrDefault(newsletter) != Word.Confirmed)
            Leave(person, newsletter);
    }

    /// <summary>Uses the link of the reader's oldest mail, which may have gone to an earlier address.</summary>
    public async Task ClickAsync(int number)
    {
        if (site.Relay.Messages.FirstOrDefault(people[number].Owns) is not { } mail)
            return;
        var query = HttpUtility.ParseQueryString(new Uri(mail.Headers["List-Unsubscribe"]!.Trim('<', '>')).Query);
        await site.UnsubscribeAsync(query["token"]!, query["newsletter"]);
        Leave(people[number], query["newsletter"]!);
    }

    public async Task MoveAsync(int number)
    {
        var person = people[number];
        var next = $"moved{person.Addresses.Count}-{person.Addresses[0]}";
        await site.MoveAsync(person.Email, next);
        person.Addresses.Add(next);
    }

    public async Task PublishAsync(string newsletter, bool isScheduled)
    {
        var article = await site.Articles.AddAsync(isScheduled ? site.Time.Now().AddHours(1) : null);
        messages.Add(
            new(
                await site.SendAsync(article, newsletter),
                article,
                newsletter,
                article,
                [.. people.Where(person => person.Wants(newsletter))]
            )
        );
    }

    public async Task RescheduleAsync(int? hours)
    {
        if (messages.Find(message => !site.Articles.Stored[message.Article].WasPublic) is not { } waiting)
            return;
        // Without a new time, the editor takes it off the schedule and publishes it without mail.
        if (hours is null)
        {
            await site.Articles.ChangeAsync(waiting.Article, article =>
                article with
                {
                    Status = ArticleStatus.Withdrawn,
                }
            );
            waiting.IsCancelled = true;
            waiting.Due.Clear();
        }
        await site.Articles.ChangeAsync(waiting.Article, article =>
            article with
            {
                Status = ArticleStatus.Published,
                Embargo = site.Time.Now() + hours * TimeSpan.FromHours(1),
            }
        );
    }

    public async Task AddNoteAsync(bool isSent)
    {
        if (messages.Find(message => ListMails(message).Count > 0) is not { } issue)
            return;
        var note = await site.Articles.AddNoteAsync(
            issue.Article,
            isSent ? ArticleNoteKind.Correction : ArticleNoteKind.Update
        );
        var due = people.Where(person => person.Wants(null) && ListMails(issue).Exists(person.Owns)).ToHashSet();
        if (isSent)
            messages.Add(new((await site.CorrectAsync(issue.Article, note))!, issue.Article, null, note.Text, due));
    }

    public void Block(int number)
    {
        people[number].WasBlocked = true;
        site.Relay.Answer("RCPT", Blocked, people[number].Email);
    }

    /// <summary>Checks the mails since the last step, before any reader changes their mind.</summary>
    public void CheckNewMails()
    {
        foreach (var mail in site.Relay.Messages.Skip(checkedMails))
        {
            var person = Assert.Single(people, person => person.Email == mail.To.ToString());
            var message = messages.Single(message => message.Has(mail));
            Assert.True(person.Wants(message.Newsletter), $"{person.Email} got {message.Id} without consent");
            Assert.False(message.IsCancelled, $"{message.Id} was sent although it was unscheduled");
            Assert.True(mail.TextBody!.Contains(message.Words), $"{message.Id} lacks the words that were ordered");
            Assert.Single(ListMails(message), person.Owns);
            Assert.Contains(ListMails(messages.First(issue => issue.Article == message.Article)), person.Owns);
            checkedMails++;
        }
    }

    public async Task CheckEndAsync()
    {
        Assert.True(await site.CountSuppressedAsync() == 0, "A reader is suppressed for the relay's fault");
        foreach (var message in messages)
        {
            var results = await site.ReadAsync(message.Id);
            Assert.Equal(message.IsCancelled ? SendingState.Cancelled : SendingState.Done, results.Sending.State);
            Assert.Equal(new(ListMails(message).Count, 0, results.Failures.Count, 0), results.Sending.Counts);
            Assert.All(results.Failures, failure => Assert.Equal(Blocked, failure.Reply));
            foreach (var missed in message.Due.Where(person => !ListMails(message).Exists(person.Owns)))
                Assert.True(
                    missed.WasBlocked
                        && results.Failures.Any(failure => (failure.Email ?? missed.Email) == missed.Email),
                    $"{missed.Email} lacks {message.Id} without a reason"
                );
        }
    }

    private List<MimeMessage> ListMails(Message message) => [.. site.Relay.Messages.Where(message.Has)];

    private void Leave(Person person, string newsletter)
    {
        person.Words[newsletter] = Word.No;
        foreach (var message in messages.Where(message => !person.Wants(message.Newsletter)))
            message.Due.Remove(person);
    }

    private sealed record Message(string Id, string Article, string? Newsletter, string Words, HashSet<Person> Due)
    {
        public bool IsCancelled { get; set; }

        public bool Has(MimeMessage mail) => mail.MessageId!.Split('.')[0] == Id;
    }

    private sealed class Person(int number)
    {
        public List<string> Addresses { get; } = [ModelSite.GetAddress(number)];
        public Dictionary<string, Word> Words { get; } = [];
        public bool WasBlocked { get; set; }
        public string Email => Addresses[^1];

        public bool Wants(string? newsletter) =>
            Words.Any(word => word.Value != Word.No && (newsletter ?? word.Key) == word.Key);

        public bool Owns(MimeMessage mail) => Addresses.Contains(mail.To.ToString());
    }
}
