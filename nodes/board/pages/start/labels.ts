import {addTexts} from '../common/labels';

const texts = addTexts({
  start_title: ['Démonstration', 'Demonstration'],
  start_summary: [
    'Vigie transmet les examens d’imagerie urgents des hôpitaux aux radiologues de garde. Tous les centres partagent une salle d’attente : un scanner de Marseille peut être lu à Bordeaux. Si un centre tombe en panne, les autres continuent, sans perdre un examen.',
    'Vigie sends hospitals’ emergency scans to on-call radiologists. All centres share one waiting room, so a scan from Marseille can be read in Bordeaux. If a centre fails, the others carry on and no exam is lost.',
  ],
  start_choose: ['Prenez un rôle', 'Take a role'],
  start_wait: [
    'Une soirée se joue, pannes comprises. Les rôles ouvrent dans environ deux minutes.',
    'A scripted evening is playing, with failures. The roles open in about two minutes.',
  ],
  start_reader: ['Radiologue', 'Radiologist'],
  start_reader_try: [
    'Cliquez sur « Recevoir un examen », acceptez-le, et cliquez sur « Tuer ce centre » en écrivant le compte rendu.',
    'Press “Receive an exam”, accept it, and press “Kill this centre” while you write the report.',
  ],
  start_requester: ['Urgentiste', 'Emergency doctor'],
  start_requester_try: [
    'Demandez un « Scanner AVC » : des collègues automatiques le traitent en une minute environ.',
    'Request a “CT stroke”: automatic colleagues take it to its report in about a minute.',
  ],
  start_regulator: ['Régulateur', 'Regulator'],
  start_regulator_try: [
    'Choisissez le protocole et l’urgence de chaque demande. Un patient est allergique à l’iode.',
    'Choose each request’s protocol and urgency. One patient is allergic to iodinated contrast.',
  ],
  start_technologist: ['Manipulateur', 'Technologist'],
  start_technologist_try: [
    'Lisez le protocole, commencez l’examen, puis signalez que les images sont complètes.',
    'Read the protocol, start the scan, then report that its images are complete.',
  ],
  start_duty_head: ['Chef de garde', 'Duty head'],
  start_duty_head_try: [
    'Décidez d’une annulation, puis voyez trois semaines de « Statistiques » et les « Effectifs ».',
    'Decide on a cancellation, then see three weeks of “Statistics”, and “Staffing”.',
  ],
  start_administrator: ['Administrateur', 'Administrator'],
  start_administrator_try: [
    'Parcourez les personnes, les hôpitaux et leurs flux. Ce rôle ne voit aucun patient.',
    'Browse people, hospitals and their feeds. This role sees no patient.',
  ],
  start_fail: ['Tuer ce centre', 'Kill this centre'],
  start_fail_how: [
    'Démonstration : kill -9 du nœud et du tableau de cet écran. Continuez à écrire ; ils reviennent dans 30 secondes.',
    'Demonstration: kill -9 of this screen’s node and board. Keep typing; they return in 30 seconds.',
  ],
  start_failing: ['Panne à {0}', 'Failure in {0}'],
  start_images: [
    'Commencez par le radiologue : son premier examen a des images, et ses collègues attendent qu’il le prenne.',
    'Start as the radiologist: your first exam has images, and the other readers wait until you take it.',
  ],
  start_no_images: [
    'Les examens n’ont pas d’images. Pour un scanner dans un vrai PACS, depuis les sources :',
    'These exams have no images. For a CT in a real PACS, run from the source tree:',
  ],
  start_fictitious: [
    'Patients et historique sont fictifs. Un modèle de langage a écrit les textes cliniques.',
    'Patients and history are fictitious. Clinical texts are in French, and model-written.',
  ],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}
